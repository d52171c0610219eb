using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Scenarios.Chaos;
using ProductPlatform.Scenarios.Checking;
using ProductPlatform.Scenarios.Injection;
using ProductPlatform.Scenarios.Traffic;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Scenarios.Losses;

/// <summary>Loses confirmed events under load. Both services must end with equal data, without an operator's command.</summary>
internal static class LossRun
{
    private static readonly TimeSpan RepairWithin = TimeSpan.FromMinutes(5);

    /// <summary>Longer than the renewal of the bindings, so an event that is only late has arrived by then.</summary>
    private static readonly TimeSpan WaitWithoutRepairs = TimeSpan.FromMinutes(1);

    /// <summary>Longer than the comparison waits before an event counts as lost.</summary>
    private static readonly TimeSpan LostAfter = TimeSpan.FromSeconds(15);

    internal static async Task<(bool Succeeded, string Table)> RunAsync(
        ChaosOptions options,
        bool repairs,
        CancellationToken cancellationToken
    )
    {
        options = options with { ConvergeWithin = repairs ? RepairWithin : WaitWithoutRepairs, LateWithin = TimeSpan.Zero };
        options.OnProgress?.Invoke("Starting MySQL and RabbitMQ");
        await using var servers = await ServerPair.StartAsync();
        await using var scenario = new Scenario
        {
            Servers = servers,
            AdminDatabase = await Scenario.CreateAdminDatabaseAsync(servers),
            MainDatabase = await Scenario.CreateMainDatabaseAsync(servers),
            // An empty broker has only the default virtual host.
            Broker = servers.BrokerUri,
        };
        await ChaosRun.AddUsersAsync(scenario);
        options.OnProgress?.Invoke($"Starting {options.Replicas} processes of each service");
        var fleetOptions = FleetOptions.ForChaos(options.Replicas) with
        {
            Repairs = repairs,
            ComparisonInterval = options.ComparisonInterval,
        };
        await using var fleet = await Fleet.StartAsync(scenario, fleetOptions, cancellationToken);
        await using var consumer = new SecondConsumer(scenario);
        await consumer.ConnectAsync();

        using var metrics = new ConsistencyMetrics(fleet.AdminWorker);
        using var load = new RequestLoad(fleet, await Staff.AddTokenAsync(scenario), options);
        var faults = new LossFaults(scenario, fleet, consumer, metrics, options);
        var report = new Report().Line("seed", options.Seed);
        var good = false;
        try
        {
            await InjectUnderLoadAsync(fleet, load, faults, cancellationToken);
            options.OnProgress?.Invoke("Checking the data");
            faults.Describe(report.Lines(load.Responses).Lines(load.Visitors.Counts));

            // After a missing repair, the run has already waited for the whole time.
            var remaining = faults.AreRepaired ? options : options with { ConvergeWithin = TimeSpan.Zero };
            var isEqual = await CheckDataAsync(scenario, load, metrics, remaining, report);
            var isHealthy =
                isEqual && await FaultSchedule.WaitUntilAsync(() => IsHealthyAsync(fleet), RepairWithin, CancellationToken.None);
            report
                .Line("the data is equal, and the workers are healthy", isHealthy ? "yes" : "no")
                .Line("events at the second consumer", consumer.Received)
                .Line("copies of marked products at the second consumer", consumer.Copies);

            // Ctrl+C can end the run before all faults have happened.
            var hadLosses = faults.HaveLostEveryKind || cancellationToken.IsCancellationRequested;
            good = isHealthy && hadLosses && faults.AreRepaired && consumer is { Received: > 0, Copies: 0 };
        }
        catch (TimeoutException timeout)
        {
            report.Line("the run has ended early", timeout.Message);
        }

        if (!good)
            report.KeepLogs(fleet);
        return (good, report.ToString());
    }

    private static async Task InjectUnderLoadAsync(Fleet fleet, RequestLoad load, LossFaults faults, CancellationToken cancellationToken)
    {
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var clients = load.RunAsync(stopping.Token);
        await Task.WhenAny(load.FirstLikeAccepted, clients);
        var visitors = load.Visitors.RunAsync(fleet, stopping.Token);
        try
        {
            await faults.RunAsync(stopping.Token);
        }
        finally
        {
            await stopping.CancelAsync();
            await Task.WhenAll(clients, visitors);
        }
    }

    private static async Task<bool> CheckDataAsync(
        Scenario scenario,
        RequestLoad load,
        ConsistencyMetrics metrics,
        ChaosOptions options,
        Report report
    )
    {
        var tamperer = new Tamperer(scenario, options);
        var verdict = await Verdict.CheckAsync(scenario, load, tamperer, foreign: null, options);
        if (verdict.Succeeded)
        {
            // A wrong repair could still count a like for the second time.
            options.OnProgress?.Invoke("The data is equal. Waiting for two more comparisons");
            await Task.Delay(LostAfter);
            var rounds = await metrics.CountRoundsAsync() + 2;
            await Eventually.IsTrueAsync(
                async () => await metrics.CountRoundsAsync() >= rounds,
                "the comparison runs",
                RepairWithin,
                TimeSpan.FromSeconds(1)
            );
            var later = await Verdict.CheckAsync(scenario, load, tamperer, foreign: null, options);
            verdict = later.Succeeded ? verdict : later;
        }

        await using var admin = scenario.OpenAdmin();
        await using var main = scenario.OpenMain();
        var isShopEqual = await ReadShopAsync(admin) == await ReadShopAsync(main);
        verdict.Describe(report, load, tamperer);
        report.Line("settings and pages in the two databases", isShopEqual ? "equal" : "different");
        return verdict.Succeeded && isShopEqual;
    }

    private static async Task<string> ReadShopAsync(DbContext db)
    {
        var shop = await StoredShop.ReadAsync(db, CancellationToken.None);
        var pages = await db.Set<StoredPage>().Where(page => page.Slug != null).OrderBy(page => page.Id).ToListAsync();
        return JsonSerializer.Serialize(
            new
            {
                shop.Version,
                shop.Identity,
                Pages = pages.Select(page => new { page.Version, page.Content }),
            }
        );
    }

    private static async Task<bool> IsHealthyAsync(Fleet fleet)
    {
        using var http = new HttpClient();
        foreach (var worker in fleet.AdminWorker.Concat(fleet.MainWorker))
        {
            using var response = await http.GetAsync(new Uri(worker.Address, "/health"));
            var health = await response.Content.ReadFromJsonAsync<JsonElement>();
            if (!health.GetProperty("status").ValueEquals("healthy"))
                return false;
        }

        return true;
    }
}
