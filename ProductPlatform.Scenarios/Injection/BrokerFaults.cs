using CliWrap.Exceptions;
using ProductPlatform.Scenarios.Processes;
using ProductPlatform.TestEnvironment;
using static ProductPlatform.Scenarios.Injection.FaultSchedule;

namespace ProductPlatform.Scenarios.Injection;

/// <summary>
/// Kills and freezes the broker, closes its connections, makes it reject dead letters, and sends messages that are too large.
/// </summary>
internal sealed class BrokerFaults
{
    private const string Name = "RabbitMQ";
    private const string ConnectionsClosed = "all broker connections closed";
    private const string DeadLettersRefused = "dead-letter queues refused";
    private const string LargeMessages = "messages of 8 MB sent to both queues";

    private readonly Scenario _scenario;
    private readonly Poison _poison;
    private readonly ChaosOptions _options;
    private readonly FaultSchedule _schedule;
    private readonly FaultLog _log;
    private readonly ObservedBroker _broker;

    internal BrokerFaults(Scenario scenario, Poison poison, ChaosOptions options, FaultSchedule schedule, FaultLog log)
    {
        (_scenario, _poison, _options, _schedule, _log) = (scenario, poison, options, schedule, log);
        _broker = new ObservedBroker(scenario.Servers);
        log.Expect(Killed(Name), Stopped(Name), ConnectionsClosed, DeadLettersRefused, LargeMessages);
    }

    /// <inheritdoc cref="ObservedBroker.FaultTransitions"/>
    internal int FaultTransitions => _broker.FaultTransitions;

    /// <summary>Runs until <paramref name="stopping"/> is canceled, then restores the broker.</summary>
    internal async Task RunAsync(CancellationToken stopping)
    {
        await Task.WhenAll(DisturbServerAsync(stopping), DisturbDeadLettersAsync(stopping));

        // A broker that was killed in the meantime may have restarted with the previous policy.
        await SetDeadLettersRefusedAsync(false, CancellationToken.None);
    }

    /// <summary>Waits until the accepted messages are dead letters, because a later fault could redeliver them.</summary>
    internal async Task SendLargeMessagesAsync(CancellationToken stopping)
    {
        await _poison.SendLargeAsync();
        await WaitUntilAsync(_poison.AreLargeDeadLetteredAsync, TimeSpan.FromSeconds(60), stopping);
        _log.Count(LargeMessages);
    }

    private Task DisturbServerAsync(CancellationToken stopping)
    {
        var random = _options.RandomFor(Name);
        // Alternate the two faults. Otherwise the broker often has no connections to close.
        return _schedule.RepeatAsync(
            _options.ServerEvery / 4,
            random,
            number => number % 2 == 0 ? _schedule.DisturbAsync(_broker, Name, number / 2, random, stopping) : CloseConnectionsAsync(),
            stopping
        );
    }

    private Task DisturbDeadLettersAsync(CancellationToken stopping) =>
        _schedule.RepeatAsync(_options.KillEvery, _options.RandomFor("dead letters"), _ => RefuseDeadLettersAsync(stopping), stopping);

    private async Task CloseConnectionsAsync()
    {
        await _broker.CloseConnectionsAsync();
        _log.Count(ConnectionsClosed);
    }

    private async Task RefuseDeadLettersAsync(CancellationToken stopping)
    {
        if (!await SetDeadLettersRefusedAsync(true, stopping))
            return;
        await PauseAsync(Frozen * 2, _options.RandomFor("refused"), stopping);
        await SetDeadLettersRefusedAsync(false, CancellationToken.None);
        _log.Count(DeadLettersRefused);
    }

    /// <summary>Sets the policy. It is never cleared, because only setting it can be repeated safely while the broker restarts.</summary>
    /// <returns>False if the run ended before the broker accepted the policy.</returns>
    private Task<bool> SetDeadLettersRefusedAsync(bool refused, CancellationToken stopping) =>
        WaitUntilAsync(
            async () =>
            {
                try
                {
                    await _scenario.Servers.RabbitMqCtlAsync(
                        "set_policy",
                        "-p",
                        new Uri(_scenario.Broker).AbsolutePath[1..],
                        "chaos",
                        @"^(main|admin)\.dead$",
                        $$"""{"max-length":{{(refused ? 0 : 1_000_000_000)}},"overflow":"reject-publish"}""",
                        "--apply-to",
                        "queues"
                    );
                    return true;
                }
                catch (CommandExecutionException)
                {
                    // The broker is down.
                    return false;
                }
            },
            Timeout.InfiniteTimeSpan,
            stopping
        );
}
