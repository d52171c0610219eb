using System.Globalization;
using ProductPlatform.Scenarios.Checking;
using ProductPlatform.Scenarios.Injection;
using ProductPlatform.Scenarios.Traffic;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Scenarios.Upgrade;

/// <summary>
/// Tests a rolling upgrade under load. The last release runs first. Its databases are migrated to the current schema, the processes of the
/// current version start, and the old ones stop one by one. Then the run goes back to the last release, on the new schema, and
/// upgrades again. No request may fail, and no data may be lost or duplicated.
/// </summary>
internal sealed class UpgradeRun : IAsyncDisposable
{
    private const int Users = 3000;
    private const string StaffName = "upgrade";

    /// <summary>Includes 400, the response to a duplicate like, and 404, the response for a product that Main doesn't have yet.</summary>
    private static readonly string[] ExpectedStatuses = ["200", "201", "202", "204", "400", "404"];

    private readonly ChaosOptions _options;
    private readonly Scenario _scenario;
    private readonly Balancer _balancer = new();
    private readonly FleetOptions _fleet;
    private readonly List<Fleet> _fleets = [];
    private int _failedExits;
    private int _sessionsLost;
    private string? _cookies;

    private UpgradeRun(ChaosOptions options, Scenario scenario)
    {
        (_options, _scenario) = (options, scenario);
        _fleet = FleetOptions.ForChaos(options.Replicas) with { AdminAddress = _balancer.AdminApi };
    }

    /// <summary>The duration of each of the seven stages: the old version, and three times both versions and then the other one.</summary>
    private TimeSpan Stage => _options.Duration / 7;

    internal static async Task<(bool Succeeded, string Table)> RunAsync(
        ChaosOptions options,
        string release,
        CancellationToken cancellationToken
    )
    {
        await using var servers = await ServerPair.StartAsync();
        await using var scenario = new Scenario
        {
            Servers = servers,
            AdminDatabase = await servers.CreateDatabaseAsync(),
            MainDatabase = await servers.CreateDatabaseAsync(),
            Broker = await servers.CreateVirtualHostAsync(),
        };
        // The time to converge is not measured here.
        await using var run = new UpgradeRun(options with { Replicas = 1, ConvergeWithin = TimeSpan.FromMinutes(3) }, scenario);
        return await run.RunAsync(ReleaseBuild.FromFolder(release), cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var fleet in _fleets)
            await fleet.DisposeAsync();
        await _balancer.DisposeAsync();
    }

    private async Task<(bool Succeeded, string Table)> RunAsync(ReleaseBuild old, CancellationToken cancellationToken)
    {
        await old.MigrateAsync(_scenario, cancellationToken);
        await BulkRows.AddUsersAsync(_scenario.AdminDatabase, Users);
        await old.CreateSuperuserAsync(_scenario, StaffName, cancellationToken);
        var running = await StartAsync(old, cancellationToken);
        await _balancer.RouteAsync(running.AdminApi, running.MainApi);
        using var owner = new Visitor(_balancer.AdminApi);
        await owner.SignInAsync(StaffName, TestPassword.Text);
        _cookies = owner.CookieHeader;
        var token = await owner.AddApiTokenAsync();

        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var load = new RequestLoad([_balancer.AdminApi], [_balancer.MainApi], token, _options);
        var pages = new PageViews(_balancer.MainApi);
        var browsing = pages.RunAsync(stopping.Token);
        var clients = load.RunAsync(stopping.Token);
        await Task.WhenAny(load.FirstLikeAccepted, clients);
        await PauseAsync(cancellationToken);

        ReportProgress("Migrating the databases to the current schema");
        var before = await MigrationsAsync();
        await ReleaseBuild.Current.MigrateAsync(_scenario, cancellationToken);
        var migrations = await MigrationsAsync() - before;

        running = await ReplaceAsync(running, ReleaseBuild.Current, load.Visitors, cancellationToken);
        running = await ReplaceAsync(running, old, load.Visitors, cancellationToken);
        await ReplaceAsync(running, ReleaseBuild.Current, load.Visitors, cancellationToken);
        await stopping.CancelAsync();
        await Task.WhenAll(clients, browsing);
        return await CreateReportAsync(load, pages, migrations);
    }

    /// <summary>Runs both versions for a while, then stops the old processes.</summary>
    /// <param name="visitors">They use the new processes, while a relay of the other version publishes their events.</param>
    private async Task<Fleet> ReplaceAsync(Fleet running, ReleaseBuild by, Visitors visitors, CancellationToken cancellationToken)
    {
        ReportProgress($"Starting {by.Name}");
        var next = await StartAsync(by, cancellationToken);
        using var replaced = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var visits = visitors.RunAsync(next, replaced.Token);
        List<Replica> adminApis = [.. running.AdminApi, .. next.AdminApi];
        List<Replica> mainApis = [.. running.MainApi, .. next.MainApi];
        await _balancer.RouteAsync(adminApis, mainApis);
        await PauseAsync(cancellationToken);

        ReportProgress("Stopping the other version");
        foreach (var process in running.All)
        {
            // Remove the process from the balancer first. It receives no new requests and completes the current ones.
            if (adminApis.Remove(process) || mainApis.Remove(process))
                await _balancer.RouteAsync(adminApis, mainApis);
            if (await process.StopAsync() != 0)
                _failedExits++;
        }

        await CheckSessionAsync();
        await PauseAsync(cancellationToken);
        await replaced.CancelAsync();
        await visits;
        return next;
    }

    private async Task<Fleet> StartAsync(ReleaseBuild build, CancellationToken cancellationToken)
    {
        var suffix = string.Create(CultureInfo.InvariantCulture, $"-{_fleets.Count}");
        var fleet = await Fleet.StartAsync(_scenario, _fleet with { Program = build.Program, AccountSuffix = suffix }, cancellationToken);
        _fleets.Add(fleet);
        return fleet;
    }

    private async Task CheckSessionAsync()
    {
        using var http = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false });
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(_balancer.AdminApi, "/admin"));
        request.Headers.Add("Cookie", _cookies);
        using var response = await http.SendAsync(request);
        if (!response.IsSuccessStatusCode)
            _sessionsLost++;
    }

    private async Task<(bool Succeeded, string Table)> CreateReportAsync(RequestLoad load, PageViews pages, int migrations)
    {
        var tamperer = new Tamperer(_scenario, _options);
        var verdict = await Verdict.CheckAsync(_scenario, load, tamperer, foreign: null, _options);
        var failed =
            load.Visitors.Failures
            + load.Responses.Where(answer => !ExpectedStatuses.Contains(answer.Key.Split(": ")[1])).Sum(answer => answer.Value);
        var report = new Report()
            .Line("seed", _options.Seed)
            .Line("migrations applied under the last release", migrations)
            .Lines(load.Responses)
            .Lines(load.Visitors.Counts)
            .Line("requests failed", failed)
            .Line("processes with an exit code other than 0", _failedExits)
            .Line("sessions lost", _sessionsLost);
        pages.Describe(report);
        verdict.Describe(report, load, tamperer);
        var good =
            verdict.Succeeded && pages.Succeeded && load.Visitors.HaveLiked && failed == 0 && _failedExits == 0 && _sessionsLost == 0;
        foreach (var fleet in good ? [] : _fleets)
            report.KeepLogs(fleet);
        return (good, report.ToString());
    }

    private async Task<int> MigrationsAsync() =>
        await CountMigrationsAsync(_scenario.AdminDatabase) + await CountMigrationsAsync(_scenario.MainDatabase);

    private static async Task<int> CountMigrationsAsync(string database)
    {
        await using var connection = new MySqlConnector.MySqlConnection(database);
        await connection.OpenAsync();
        await using var command = new MySqlConnector.MySqlCommand("SELECT COUNT(*) FROM __EFMigrationsHistory", connection);
        return Convert.ToInt32(await command.ExecuteScalarAsync(), CultureInfo.InvariantCulture);
    }

    private void ReportProgress(string step) => _options.OnProgress?.Invoke(step);

    private Task PauseAsync(CancellationToken cancellationToken) => Task.Delay(Stage, cancellationToken);
}
