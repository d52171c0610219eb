using System.Diagnostics;
using MySqlConnector;
using ProductPlatform.Scenarios.Checking;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;
using static ProductPlatform.Scenarios.Injection.FaultSchedule;

namespace ProductPlatform.Scenarios.Injection;

/// <summary>Kills and freezes processes of the services, at random times and during a transaction.</summary>
internal sealed class ServiceFaults
{
    /// <summary>Longer than the server's timeout for a leader's next statement (OutboxRelay: 10 s).</summary>
    private static readonly TimeSpan LeaderFrozen = TimeSpan.FromSeconds(12);

    /// <summary>Longer than the server's timeout for the next statement of a transaction (DatabaseSession: 30 s).</summary>
    private static readonly TimeSpan MaxFreezeTime = TimeSpan.FromSeconds(40);

    /// <summary>Another fault can delay these, for example if the other replica is starting.</summary>
    private static readonly TimeSpan FaultTimeout = TimeSpan.FromSeconds(60);

    private readonly Fleet _fleet;
    private readonly Scenario _scenario;
    private readonly ChaosOptions _options;
    private readonly FaultSchedule _schedule;
    private readonly FaultLog _log;
    private readonly DatabaseView _database;

    internal ServiceFaults(Fleet fleet, Scenario scenario, ChaosOptions options, FaultSchedule schedule, FaultLog log)
    {
        (_fleet, _scenario, _options, _schedule, _log, _database) = (fleet, scenario, options, schedule, log, new DatabaseView(scenario));
        log.Expect(Fleet.ServiceNames.SelectMany(name => (string[])[Killed(name), Stopped(name)]));
        log.Expect(LeaderStopped(fleet.AdminApi), LeaderStopped(fleet.MainApi));
        log.Expect(BatchStopped(fleet.AdminWorker), BatchStopped(fleet.MainWorker));
    }

    internal Task RunAsync(CancellationToken stopping) =>
        Task.WhenAll(
            DisturbLeaderAsync(_fleet.AdminApi, _scenario.AdminDatabase, stopping),
            DisturbLeaderAsync(_fleet.MainApi, _scenario.MainDatabase, stopping),
            DisturbWorkerAsync(_fleet.AdminWorker, stopping),
            DisturbWorkerAsync(_fleet.MainWorker, stopping)
        );

    private static string LeaderStopped(Replica[] replicas) => $"{replicas[0].Name}'s leading relay stopped, the other led";

    private static string BatchStopped(Replica[] replicas) => $"{replicas[0].Name} stopped in a transaction";

    private Task DisturbLeaderAsync(Replica[] replicas, string database, CancellationToken stopping) =>
        DisturbAsync(replicas, LeaderStopped(replicas), _ => StopLeaderAsync(replicas, database, stopping), stopping);

    private Task DisturbWorkerAsync(Replica[] replicas, CancellationToken stopping) =>
        DisturbAsync(replicas, BatchStopped(replicas), random => StopBatchAsync(replicas, random, stopping), stopping);

    private Task DisturbAsync(Replica[] replicas, string atWork, Func<Random, Task> stopAtWork, CancellationToken stopping)
    {
        var name = replicas[0].Name;
        var random = _options.RandomFor(name);
        return _schedule.RepeatAsync(
            _options.KillEvery,
            random,
            number =>
                _log.IsDue(atWork, number)
                    ? stopAtWork(random)
                    : _schedule.DisturbAsync(replicas[random.Next(replicas.Length)], name, number, random, stopping),
            stopping
        );
    }

    /// <summary>Freezes the process with the leading relay until another process leads.</summary>
    private async Task StopLeaderAsync(Replica[] replicas, string connectionString, CancellationToken stopping)
    {
        var database = new MySqlConnectionStringBuilder(connectionString).Database;
        Replica? leader = null;
        await WaitUntilAsync(
            async () =>
            {
                if (await _database.FindLeaderAsync(database) is not { } account)
                    return false;
                leader = replicas.Single(process => process.Account == account);
                await leader.FreezeAsync();
                if (await _database.FindLeaderAsync(database) == account)
                    return true;
                await leader.ResumeAsync();
                leader = null;
                return false;
            },
            FaultTimeout,
            stopping
        );
        if (leader is null)
            return;

        var frozen = Stopwatch.GetTimestamp();
        var followed = await WaitUntilAsync(
            async () =>
                Stopwatch.GetElapsedTime(frozen) > LeaderFrozen
                && await _database.FindLeaderAsync(database) is { } account
                && account != leader.Account,
            FaultTimeout,
            stopping
        );
        await leader.ResumeAsync();
        if (followed)
            _log.Count(LeaderStopped(replicas));
    }

    /// <summary>Freezes a worker during a batch until the server has rolled back its transaction.</summary>
    private async Task StopBatchAsync(Replica[] replicas, Random random, CancellationToken stopping)
    {
        // Try all replicas, because only one Main.Worker consumes.
        var worker = replicas[0];
        var caught = await WaitUntilAsync(
            async () =>
            {
                worker = replicas[random.Next(replicas.Length)];
                await worker.FreezeAsync();
                // InnoDB's data can be 0.1 s old.
                await Task.Delay(200, CancellationToken.None);
                if (await _database.HasTransactionAsync(worker.Account) is true)
                    return true;
                await worker.ResumeAsync();
                return false;
            },
            FaultTimeout,
            stopping
        );
        if (!caught)
            return;

        var rolledBack = await WaitUntilAsync(
            async () => await _database.HasTransactionAsync(worker.Account) is false,
            MaxFreezeTime,
            stopping
        );
        await worker.ResumeAsync();
        if (rolledBack)
            _log.Count(BatchStopped(replicas));
    }
}
