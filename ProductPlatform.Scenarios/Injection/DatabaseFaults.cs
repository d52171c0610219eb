using System.Diagnostics;
using ProductPlatform.Scenarios.Checking;
using ProductPlatform.Scenarios.Processes;
using ProductPlatform.Scenarios.Traffic;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;
using ProductPlatform.TestEnvironment.Servers;
using static ProductPlatform.Scenarios.Injection.FaultSchedule;

namespace ProductPlatform.Scenarios.Injection;

/// <summary>Kills, freezes, switches over and locks the database, and closes connections before the response to a commit.</summary>
internal sealed class DatabaseFaults
{
    private const string Name = "MySQL";
    private const string ReadOnly = "database read-only";
    private const string SwitchedOver = "database switched over";
    private const string RowsLocked = "all rows of a product locked";

    private static readonly TimeSpan FaultTimeout = TimeSpan.FromSeconds(60);

    private readonly Fleet _fleet;
    private readonly ReplicatedServers _servers;
    private readonly DatabaseRoutes _routes;
    private readonly ChaosOptions _options;
    private readonly FaultSchedule _schedule;
    private readonly FaultLog _log;
    private readonly DatabaseView _database;
    private readonly LockedProduct _locked;

    internal DatabaseFaults(
        Fleet fleet,
        Scenario scenario,
        ReplicatedServers servers,
        DatabaseRoutes routes,
        RequestLoad load,
        ChaosOptions options,
        FaultSchedule schedule,
        FaultLog log
    )
    {
        (_fleet, _servers, _routes, _options, _schedule, _log) = (fleet, servers, routes, options, schedule, log);
        (_database, _locked) = (new DatabaseView(scenario), new LockedProduct(scenario, load, options, log));
        log.Expect(Killed(Name), Stopped(Name), ReadOnly, RowsLocked);
        log.Expect(routes.Services.Keys.Select(CommitLost));
        if (servers.HasStandby)
            log.Expect(SwitchedOver);
    }

    internal Task RunAsync(CancellationToken stopping) =>
        Task.WhenAll([
            DisturbServerAsync(stopping),
            .. _routes.Services.Select(route => LoseCommitsAsync(route.Key, route.Value, stopping)),
        ]);

    /// <summary>Switches over and measures the time until every process has written to the new primary.</summary>
    internal async Task MeasureSwitchOverAsync(CancellationToken stopping)
    {
        if (!_servers.HasStandby)
            return;

        await SwitchOverAsync();
        var started = Stopwatch.GetTimestamp();
        var missing = await FindMissingWritersAsync(_options.WriteAgainWithin, stopping);
        if (missing.Count > 0)
            _options.OnProgress?.Invoke($"No write to the new primary from {string.Join(", ", missing)}");
        if (missing.Count == 0 || !stopping.IsCancellationRequested)
            _log.Measure("time until every process wrote after a switchover", Stopwatch.GetElapsedTime(started), _options.WriteAgainWithin);
    }

    /// <summary>Waits until every process has written to the database.</summary>
    internal Task WaitForWritersAsync(CancellationToken stopping) =>
        _servers.HasStandby ? FindMissingWritersAsync(FaultTimeout, stopping) : Task.CompletedTask;

    /// <summary>
    /// Locks all rows of a product for longer than the lock timeout of the services. Other products must still accept likes and changes.
    /// </summary>
    internal async Task LockRowsAsync(CancellationToken stopping)
    {
        if (await _locked.HoldLockAsync(stopping))
            _log.Count(RowsLocked);
    }

    private static string CommitLost(string service) => $"{service}: connection closed before the answer to a commit";

    private Task DisturbServerAsync(CancellationToken stopping)
    {
        var random = _options.RandomFor(Name);
        return _schedule.RepeatAsync(
            _options.ServerEvery,
            random,
            number =>
                _log.IsDue(ReadOnly, number) ? MakeReadOnlyAsync(random, stopping)
                : number % 5 == 3 && _servers.HasStandby ? SwitchOverAsync()
                : _schedule.DisturbAsync(_servers.Primary, Name, number, random, stopping),
            stopping
        );
    }

    private async Task SwitchOverAsync()
    {
        await _servers.SwitchOverAsync(_routes.All);
        _log.Count(SwitchedOver);
    }

    private async Task MakeReadOnlyAsync(Random random, CancellationToken stopping)
    {
        if (!await WaitUntilAsync(() => _database.SetReadOnlyAsync(true), FaultTimeout, stopping))
            return;
        await PauseAsync(Frozen, random, stopping);
        await WaitUntilAsync(() => _database.SetReadOnlyAsync(false), FaultTimeout, CancellationToken.None);
        _log.Count(ReadOnly);
    }

    private Task LoseCommitsAsync(string service, DatabaseProxy proxy, CancellationToken stopping)
    {
        var random = _options.RandomFor($"commits of {service}");
        return _schedule.RepeatAsync(
            _options.CommitEvery,
            random,
            async _ =>
            {
                var before = proxy.LostCommits;
                proxy.LoseNextCommit(after: random.Next(10));
                if (await WaitUntilAsync(() => Task.FromResult(proxy.LostCommits > before), _options.CommitEvery, stopping))
                    _log.Count(CommitLost(service));
                proxy.StopLosingCommits();
            },
            stopping
        );
    }

    /// <returns>
    /// The accounts of the processes that have not written to the primary in time. Only one replica of Main.Worker consumes, so a write by
    /// one of them is enough.
    /// </returns>
    private async Task<IReadOnlyList<string>> FindMissingWritersAsync(TimeSpan timeout, CancellationToken stopping)
    {
        List<string> missing = [.. _fleet.All.Select(process => process.Account)];
        string[] workers = [.. _fleet.MainWorker.Select(process => process.Account)];
        var before = await _database.GetWrittenBytesAsync();
        await WaitUntilAsync(
            async () =>
            {
                var now = await _database.GetWrittenBytesAsync();
                var written = missing.Where(account => now.GetValueOrDefault(account) > before.GetValueOrDefault(account)).ToHashSet();
                if (written.Overlaps(workers))
                    written.UnionWith(workers);
                missing.RemoveAll(written.Contains);
                return missing.Count == 0;
            },
            timeout,
            stopping
        );
        return missing;
    }
}
