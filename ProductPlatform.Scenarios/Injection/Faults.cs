using ProductPlatform.Scenarios.Processes;
using ProductPlatform.Scenarios.Traffic;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Scenarios.Injection;

/// <summary>Runs the faults of the services, the database and the broker. The seed determines their schedule.</summary>
internal sealed class Faults : IDisposable
{
    private readonly ChaosOptions _options;
    private readonly FaultSchedule _schedule;
    private readonly ServiceFaults _services;
    private readonly DatabaseFaults _database;
    private readonly BrokerFaults _broker;

    internal Faults(
        Fleet fleet,
        Scenario scenario,
        ReplicatedServers servers,
        DatabaseRoutes routes,
        RequestLoad load,
        Poison poison,
        ChaosOptions options
    )
    {
        (_options, Log) = (options, new FaultLog(options));
        _schedule = new FaultSchedule(Log);
        _services = new ServiceFaults(fleet, scenario, options, _schedule, Log);
        _database = new DatabaseFaults(fleet, scenario, servers, routes, load, options, _schedule, Log);
        _broker = new BrokerFaults(scenario, poison, options, _schedule, Log);
    }

    internal FaultLog Log { get; }

    /// <summary>
    /// The number of times that a fault of the broker started or ended. It is odd during a fault, when acknowledgements can be lost.
    /// </summary>
    internal int BrokerFaultTransitions => _broker.FaultTransitions;

    /// <summary>Runs until <paramref name="stopping"/> is canceled and all processes are running again.</summary>
    internal async Task RunAsync(CancellationToken stopping)
    {
        await MeasureAsync(stopping);
        await Task.WhenAll(
            _services.RunAsync(stopping),
            _database.RunAsync(stopping),
            _broker.RunAsync(stopping),
            MeasureEveryAsync(stopping)
        );
    }

    public void Dispose() => _schedule.Dispose();

    private async Task MeasureEveryAsync(CancellationToken stopping)
    {
        var random = _options.RandomFor("measured faults");
        while (await FaultSchedule.PauseAsync(_options.MeasureEvery, random, stopping))
            await _schedule.RunAloneAsync(() => MeasureAsync(stopping), stopping);
    }

    /// <summary>Runs the faults whose effects are measured.</summary>
    private async Task MeasureAsync(CancellationToken stopping)
    {
        // This also gives processes time to write again after an earlier fault.
        await Task.WhenAll(
            _database.LockRowsAsync(stopping),
            _broker.SendLargeMessagesAsync(stopping),
            _database.WaitForWritersAsync(stopping)
        );
        if (!stopping.IsCancellationRequested)
            await _database.MeasureSwitchOverAsync(stopping);
    }
}
