using ProductPlatform.ServiceDefaults.Monitoring;

namespace ProductPlatform.Messaging.Publishing;

/// <summary>
/// Publishes the events in the outbox and deletes them after the broker confirms them. A database lock ensures that only one relay per
/// database is active.
/// </summary>
/// <param name="exchanges">The exchanges of the events.</param>
internal sealed partial class OutboxRelay<TContext>(
    IReadOnlyList<string> exchanges,
    IServiceScopeFactory scopes,
    BrokerSupervisor broker,
    OutboxSignal signal,
    IdleOutbox idle,
    IHostEnvironment environment,
    IOptions<MessagingOptions> options,
    MessagingMetrics metrics,
    TimeProvider time,
    ILogger<OutboxRelay<TContext>> logger
) : BackgroundService
    where TContext : DbContext
{
    private const int MaxQuickRepeats = 5;

    private static readonly TimeSpan SlowRepeatDelay = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan DatabaseRetryDelay = TimeSpan.FromSeconds(1);

    /// <summary>How often the active relay pings the database while it waits for confirms.</summary>
    private static readonly TimeSpan PingInterval = TimeSpan.FromSeconds(2);

    /// <summary>The pause after an incomplete batch. Frequent events then share a batch, which needs less processor time.</summary>
    private static readonly TimeSpan BatchPause = TimeSpan.FromMilliseconds(25);

    /// <summary>The longest time between two reads of the outbox while no event is waiting.</summary>
    private static readonly TimeSpan MaxIdleInterval = TimeSpan.FromSeconds(1);

    /// <summary>The same without another replica. The commits of this process wake the relay, so only the workers' events wait for it.</summary>
    private static readonly TimeSpan AloneInterval = TimeSpan.FromSeconds(3);

    private readonly RefusedEvents _refused = new(time, logger);
    private readonly LastingFailure _failure = new(time);

    /// <summary>The batches in a row that were published and stayed in the outbox. Each further attempt sends their events again.</summary>
    private int _unsettledBatches;

    /// <summary>
    /// The time after which another relay takes over if the active one executes no statement. An idle relay executes one with every poll.
    /// </summary>
    private TimeSpan LeaderTimeout => PingInterval + options.Value.PollInterval + TimeSpan.FromSeconds(8);

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        broker.RunAsync(
            BrokerRole.Publisher,
            BrokerLayout.ForPublisher(exchanges),
            [.. exchanges.Select(Topology.FindQueue).OfType<string>()],
            RelayAsync,
            stoppingToken
        );

    private async Task RelayAsync(BrokerSession session)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(session.Lost, session.Stopping);
        await using var router = new OutboxRouter(
            session,
            channel => new OutboxPublisher(
                channel,
                () => session.IsBlocked() && !session.Stopping.IsCancellationRequested,
                environment.ApplicationName,
                options.Value,
                metrics
            ),
            logger
        );
        await router.OpenAsync(ending.Token);
        while (true)
        {
            try
            {
                await using var scope = scopes.CreateAsyncScope();
                var db = scope.ServiceProvider.GetRequiredService<TContext>();
                var outbox = new OutboxTable(db, time);

                // Check that the database is writable. Otherwise events could not be deleted, and would be published repeatedly.
                await db.ProbeWriteAsync(ending.Token);
                await outbox.OpenAsync(LeaderTimeout, ending.Token);
                try
                {
                    await RelayAsync(outbox, router, session, ending.Token);
                }
                finally
                {
                    await outbox.ResignAsync();

                    // A pooled context would otherwise keep its connection open for the next user (EF Core 9,
                    // RelationalConnection.ResetStateAsync).
                    await db.Database.CloseConnectionAsync();
                }
            }
            catch (Exception exception) when (DatabaseFailure.IsUnusable(exception) && !ending.IsCancellationRequested)
            {
                // Keep the session with the broker and retry the database.
                var cause = DatabaseCause.Describe(exception);
                var level = _failure.Add(cause);
                Log.DatabaseUnavailable(logger, level, cause);
                await Task.Delay(_unsettledBatches < MaxQuickRepeats ? DatabaseRetryDelay : SlowRepeatDelay, time, ending.Token);
            }
        }
    }

    private async Task RelayAsync(OutboxTable outbox, OutboxRouter router, BrokerSession session, CancellationToken ending)
    {
        var interval = options.Value.PollInterval;
        while (true)
        {
            if (!await outbox.TryLeadAsync(ending))
                continue;

            var due = await outbox.ReadDueAsync(options.Value.RelayBatchSize, _refused.GetPausedExchanges(), ending);
            if (due.Count == 0)
            {
                await outbox.EnsurePrimaryAsync(ending);
                RecordSuccess();
                interval = await WaitForEventsAsync(outbox, interval, ending);
                continue;
            }

            interval = options.Value.PollInterval;

            var publishing = router.PublishAsync(due);
            while (await Task.WhenAny(publishing, Task.Delay(PingInterval, time, CancellationToken.None)) != publishing)
                await outbox.PingAsync();

            _unsettledBatches++;
            await SettleAsync(outbox, router, due, await publishing, session);
            RecordSuccess();
            if (router.Problem is { } problem)
            {
                var reason = BrokerFailure.GetReason(problem);
                throw new IOException($"The broker did not confirm a message, which stays in the outbox: {reason}");
            }

            if (due.Count < options.Value.RelayBatchSize)
                await Task.Delay(BatchPause, time, ending);
        }
    }

    private void RecordSuccess()
    {
        _unsettledBatches = 0;
        if (_failure.End())
            Log.DatabaseAvailable(logger);
    }

    /// <summary>Polls less and less often, and returns the interval that it has reached.</summary>
    private async Task<TimeSpan> WaitForEventsAsync(OutboxTable outbox, TimeSpan interval, CancellationToken ending)
    {
        var started = time.GetTimestamp();
        var isAlone = false;
        while (!await signal.WaitAsync(isAlone && interval < AloneInterval ? AloneInterval : interval, ending))
        {
            interval = interval * 2 > MaxIdleInterval ? interval : interval * 2;
            var (isIdle, hasStandby) = await outbox.PollAsync(ending);
            if (!isIdle)
                break;

            idle.Record();
            isAlone = !hasStandby && time.GetElapsedTime(started) > AloneInterval;
        }

        return interval;
    }

    private async Task SettleAsync(
        OutboxTable outbox,
        OutboxRouter router,
        List<OutboxMessage> due,
        PublishOutcome[] outcomes,
        BrokerSession session
    )
    {
        // Do not cancel: a confirmed row that is not deleted is published again.
        await outbox.DeleteAsync([.. due.Where((_, i) => outcomes[i].Confirmed).Select(message => message.Id)]);
        await _refused.RecordAsync(outbox, router, due, outcomes);

        // A queue or binding was deleted: restore it before the next attempt.
        if (outcomes.Any(outcome => outcome.Refusal == Refusals.Returned))
            await TopologyDeclaration.RenewAsync(session.Connection, session.Layout, options.Value, session.Lost);
    }

    private static partial class Log
    {
        [LoggerMessage("Events stay in the outbox until the database works: {Cause}.")]
        internal static partial void DatabaseUnavailable(ILogger logger, LogLevel level, string cause);

        [LoggerMessage(LogLevel.Information, "The database works again, and events are published.")]
        internal static partial void DatabaseAvailable(ILogger logger);
    }
}
