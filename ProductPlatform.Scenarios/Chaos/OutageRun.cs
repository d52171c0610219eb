using System.Globalization;
using ProductPlatform.Scenarios.Checking;
using ProductPlatform.Scenarios.Injection;
using ProductPlatform.Scenarios.Traffic;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Scenarios.Chaos;

/// <summary>
/// Tests one long outage of the broker under load. No request may fail or wait for the broker, and all events must be delivered afterwards.
/// </summary>
internal static class OutageRun
{
    private const string WarmUp = "warm-up";
    private const string Before = "broker available";
    private const string During = "broker unavailable";
    private const string After = "broker restarted";

    /// <summary>The highest allowed ratio of the response times. Requests that wait for the broker would take seconds.</summary>
    private const double MaxSlowdown = 4;

    internal static async Task<(bool Succeeded, string Table)> RunAsync(ChaosOptions options, CancellationToken cancellationToken)
    {
        await using var servers = await ServerPair.StartAsync();
        await using var scenario = await Scenario.CreateAsync(servers);
        await ChaosRun.AddUsersAsync(scenario);
        await ReportedVisits.PrepareAsync(scenario);
        await using var fleet = await Fleet.StartAsync(scenario, FleetOptions.ForChaos(options.Replicas), cancellationToken);

        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var load = new RequestLoad(fleet, await Staff.AddTokenAsync(scenario), options);
        load.Begin(WarmUp);
        var clients = load.RunAsync(stopping.Token);
        await Task.WhenAny(load.FirstLikeAccepted, clients);
        var visits = new ReportedVisits(fleet, options);
        var reports = visits.RunAsync(stopping.Token);
        var phase = TimeSpan.FromTicks(Math.Min(options.Duration.Ticks, TimeSpan.FromSeconds(20).Ticks));
        await PauseAsync(phase, stopping.Token);
        load.Begin(Before);
        await PauseAsync(phase, stopping.Token);

        // Kill the broker, so that it can't notify its clients.
        await servers.RabbitMq.KillAsync();
        load.Begin(During);
        await PauseAsync(options.Duration, stopping.Token);
        var waiting = await Scenario.OutboxDepthAsync(scenario.OpenAdmin()) + await Scenario.OutboxDepthAsync(scenario.OpenMain());

        load.Begin(After);
        await servers.RabbitMq.StartAsync();
        await stopping.CancelAsync();
        await Task.WhenAll(clients, reports);

        var tamperer = new Tamperer(scenario, options);
        var verdict = await Verdict.CheckAsync(scenario, load, tamperer, foreign: null, options, visits: visits);
        var failed = load.Failures;
        var slowdown = Median(load, During) / Median(load, Before);
        var report = new Report()
            .Line("seed", options.Seed)
            .Line(
                "broker unavailable",
                string.Create(CultureInfo.InvariantCulture, $"{options.Duration.TotalMinutes:0.##} min, {options.Clients} clients")
            )
            .Lines(load.Responses)
            .Line("requests failed", failed)
            .Line("median response time, unavailable to available", Ratio(slowdown))
            .Line("99th percentile, unavailable to available", Ratio(Percentile(load, During, 99) / Percentile(load, Before, 99)))
            .Line("events waiting when the broker restarted", waiting);
        verdict.Describe(report, load, tamperer);
        if (!verdict.Succeeded)
            report.KeepLogs(fleet);

        // There is no ratio if no request was answered while the broker was unavailable.
        var isResponsive = options.ChecksGoals ? slowdown < MaxSlowdown : !double.IsNaN(slowdown);
        return (verdict.Succeeded && failed == 0 && waiting > 0 && isResponsive, report.ToString());
    }

    private static async Task PauseAsync(TimeSpan time, CancellationToken stopping) =>
        await Task.Delay(time, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private static double Median(RequestLoad load, string phase) => Percentile(load, phase, 50);

    private static double Percentile(RequestLoad load, string phase, int percent)
    {
        var times = load.Times(phase);
        return times.Count == 0 ? double.NaN : times[(times.Count - 1) * percent / 100].TotalMilliseconds;
    }

    private static string Ratio(double ratio) => string.Create(CultureInfo.InvariantCulture, $"{ratio:0.00}");
}
