namespace ProductPlatform.Messaging.Receiving;

/// <summary>
/// Consumes one queue in batches. It acknowledges each message after its effect is committed or its dead letter is stored. When the process
/// stops, the consumer finishes the current batch, unless the database is unavailable, and returns the other messages to the queue.
/// </summary>
internal sealed class BatchConsumer<TContext, TEvent>(
    string queue,
    BrokerSupervisor broker,
    BrokerConnector connector,
    IServiceScopeFactory scopes,
    BatchProcessor<TContext, TEvent> processor,
    BatchTransaction<TContext, TEvent> transaction,
    IOptions<MessagingOptions> options,
    MessagingMetrics metrics,
    QueueAges ages,
    TimeProvider time,
    ILogger<BatchConsumer<TContext, TEvent>> logger
) : BackgroundService
    where TContext : DbContext
    where TEvent : class, IIncomingEvent<TEvent>
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        broker.RunAsync(
            BrokerRole.Consumer,
            BrokerLayout.ForConsumer(queue, TEvent.Exchange),
            [queue],
            TEvent.NeedsSingleConsumer ? ConsumeAloneAsync : ConsumeAsync,
            stoppingToken
        );

    private async Task ConsumeAloneAsync(BrokerSession session)
    {
        await using var lease = new ConsumerLease<TContext>(scopes, queue, logger);

        // Without the lease, the consumer ends as it does when the process stops: it finishes and acknowledges its current batch.
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(session.Stopping, lease.Lost);
        var leased = session with { Stopping = stopping.Token };
        try
        {
            await lease.Acquired.WaitAsync(session.Stopping).WaitAsync(session.Lost);
            await SingleConsumer.WaitAsync(leased, connector, queue, GetHoldTime(session), time, logger);
            await ConsumeAsync(leased);
        }
        catch (OperationCanceledException) when (lease.Lost.IsCancellationRequested)
        {
            throw new IOException($"Another process has taken over the queue '{queue}'.");
        }
    }

    private TimeSpan GetHoldTime(BrokerSession session) =>
        SingleConsumer.GetHoldTime(options.Value, QueueArguments.GetBrokerVersion(session.Connection.ServerProperties));

    private async Task ConsumeAsync(BrokerSession session)
    {
        while (true)
            await ConsumeUntilSilentAsync(session);
    }

    /// <summary>
    /// Consumes the queue until no message arrives for a while. The caller then registers the consumer again on a new channel, because an
    /// idle queue cannot be distinguished from a consumer that the broker lost. RabbitMQ 3.10 also stops delivering when a quorum queue is
    /// deleted and declared again immediately. When the channel closes, the broker returns all unacknowledged messages to the queue.
    /// </summary>
    private async Task ConsumeUntilSilentAsync(BrokerSession session)
    {
        await using var channel = await session.Connection.CreateChannelAsync(cancellationToken: session.Stopping);
        using var deliveries = new DeliveryQueue(channel, options.Value, time);
        ages.Watch(queue, deliveries);
        await using var outcomes = new OutcomePublisher(queue, session, deliveries, options.Value, metrics, time, logger);
        await channel.BasicQosAsync(0, (ushort)options.Value.Prefetch, global: false, session.Stopping);
        var consumerTag = await deliveries.ConsumeAsync(queue, session.Stopping);
        try
        {
            await ProcessAsync(deliveries, outcomes, session);
        }
        finally
        {
            if (channel.IsOpen)
                await channel.BasicCancelAsync(consumerTag, noWait: true, CancellationToken.None);
        }
    }

    private async Task ProcessAsync(DeliveryQueue deliveries, OutcomePublisher outcomes, BrokerSession session)
    {
        // Stop processing when the channel or connection is lost, because the broker redelivers the messages.
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(session.Lost, session.Stopping, deliveries.Ended);

        // A stop request cancels all waits immediately, but the current batch can finish.
        using var overdue = new CancellationTokenSource(Timeout.InfiniteTimeSpan, time);
        using var finish = CancellationTokenSource.CreateLinkedTokenSource(session.Lost, deliveries.Ended, overdue.Token);
        await using var deadline = session.Stopping.Register(() => overdue.CancelAfter(MessagingOptions.StopTimeout));
        try
        {
            while (await deliveries.TakeAsync(ending.Token) is { Count: > 0 } batch)
            {
                var parts = new Queue<List<Delivery>>([batch]);
                while (parts.TryDequeue(out var part))
                {
                    var result = await processor.ApplyAsync(part, deliveries.Postponed, ending.Token, finish.Token);
                    if (result.Committed is { } committed)
                        await AcknowledgeAsync(committed, deliveries, outcomes, session.Lost);

                    deliveries.Postponed.AddRange(result.Postponed);
                    outcomes.MoveToDeadLetters(result.Dead);
                    result.Parts.ForEach(parts.Enqueue);
                }
            }
        }
        catch (OperationCanceledException) when (session.Stopping.IsCancellationRequested && !finish.IsCancellationRequested)
        {
            // Acknowledge the stored dead letters. Otherwise the next consumer would store them again.
            await outcomes.FinishAsync(finish.Token);
            throw;
        }
        catch (OperationCanceledException) when (deliveries.Ended.IsCancellationRequested && !session.Stopping.IsCancellationRequested)
        {
            throw new IOException("The broker closed the consumer or its channel. It redelivers the unacknowledged messages.");
        }
    }

    private async Task AcknowledgeAsync(
        CommittedBatch batch,
        DeliveryQueue deliveries,
        OutcomePublisher outcomes,
        CancellationToken cancellationToken
    )
    {
        List<Delivery> committed = [.. batch.Applied, .. batch.Duplicates];
        await deliveries.AcknowledgeAsync(committed, cancellationToken);
        await transaction.DeleteAcknowledgedAsync(committed);
        outcomes.Report(batch.Applied, ReplayOutcome.Succeeded);
        outcomes.Report(batch.Duplicates, ReplayOutcome.Duplicate);
        metrics.RecordBatch(queue, batch.Applied.Count, batch.Duplicates.Count);
        foreach (var delivery in committed)
            metrics.RecordLag(queue, delivery.Properties, time.GetUtcNow());
    }
}
