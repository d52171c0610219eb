namespace ProductPlatform.Messaging.Receiving;

/// <summary>
/// Ensures that only one process consumes a queue whose events must be applied in order of arrival. The "single active consumer" feature of
/// RabbitMQ requires a queue argument, which cannot be added to an existing queue.
/// </summary>
internal static partial class SingleConsumer
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>How long to wait for consumers without the lock. RabbitMQ 3.10 also counts those of deleted quorum queues.</summary>
    private static readonly TimeSpan MaxWaitForOthers = TimeSpan.FromSeconds(30);

    /// <summary>Waits until this connection holds the lock of the queue. It holds the lock until it closes.</summary>
    internal static async Task WaitAsync(BrokerSession session, string queue, TimeProvider time, ILogger logger)
    {
        var channel = await session.Connection.CreateChannelAsync(cancellationToken: session.Stopping);
        await using var closing = channel.CloseOnDispose();
        var started = time.GetTimestamp();
        for (var isWaiting = false; ; isWaiting = true)
        {
            // The client ignores the token while it waits for the answer.
            var consumers = await channel.ConsumerCountAsync(queue, session.Stopping).WaitAsync(session.Stopping);

            // Wait until the queue has no consumer: the broker has then returned all unacknowledged messages. This also avoids many attempts
            // to get the lock, because the broker logs an error for each one that it refuses.
            if (consumers == 0 || time.GetElapsedTime(started) > MaxWaitForOthers)
            {
                if (await ExclusiveQueue.TryDeclareAsync(session.Connection, Topology.ConsumerLock(queue), session.Stopping))
                    return;

                started = time.GetTimestamp();
            }

            if (!isWaiting)
                Log.WaitingForConsumer(logger, queue);

            await Task.Delay(PollInterval, time, session.Stopping);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            LogLevel.Information,
            "Another process consumes '{Queue}'. This process waits, so that events are applied in order."
        )]
        internal static partial void WaitingForConsumer(ILogger logger, string queue);
    }
}
