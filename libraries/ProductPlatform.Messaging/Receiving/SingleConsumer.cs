namespace ProductPlatform.Messaging.Receiving;

/// <summary>
/// Makes the holder of the <see cref="ConsumerLease{TContext}"/> wait for the previous consumer. That one may still have unacknowledged
/// messages.
/// </summary>
internal static partial class SingleConsumer
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>How long to wait for consumers without the lock. RabbitMQ 3.10 also counts those of deleted quorum queues.</summary>
    private static readonly TimeSpan MaxWaitForOthers = TimeSpan.FromSeconds(30);

    /// <summary>How long a queue that reports neither messages nor consumers may be electing a leader.</summary>
    private static readonly TimeSpan MaxElectionTime = TimeSpan.FromSeconds(10);

    /// <summary>The time that the broker needs to return the messages after its timeout.</summary>
    private static readonly TimeSpan ReturnTime = TimeSpan.FromSeconds(1);

    /// <summary>Returns how long a broker keeps the unacknowledged messages of a lost node. Versions before 4.3 return them at once.</summary>
    internal static TimeSpan GetHoldTime(MessagingOptions options, Version? broker) =>
        broker >= new Version(4, 3) ? options.ConsumerDisconnectedTimeout + ReturnTime : TimeSpan.Zero;

    /// <summary>Waits until no other worker consumes the queue or has messages of it.</summary>
    /// <param name="holdTime">The result of <see cref="GetHoldTime"/>.</param>
    internal static async Task WaitAsync(
        BrokerSession session,
        BrokerConnector connector,
        string queue,
        TimeSpan holdTime,
        TimeProvider time,
        ILogger logger
    )
    {
        var channel = await session.Connection.CreateChannelAsync(cancellationToken: session.Stopping);
        await using var closing = channel.CloseOnDispose();
        var queueLock = new QueueLock(connector, queue);
        var started = time.GetTimestamp();
        for (var isWaiting = false; ; isWaiting = true)
        {
            // The client ignores the token while it waits for the answer.
            var consumers = await channel.ConsumerCountAsync(queue, session.Stopping).WaitAsync(session.Stopping);

            // Wait until the queue has no consumer: the broker has then returned all unacknowledged messages. This also avoids many attempts
            // to get the lock, because the broker logs an error for each one that it refuses.
            if (!await queueLock.HasLiveConsumerAsync(consumers, session.Stopping) || time.GetElapsedTime(started) > MaxWaitForOthers)
            {
                if (await queueLock.TryAcquireAsync(session.Connection, session.Stopping))
                    break;

                started = time.GetTimestamp();
            }

            if (!isWaiting)
                Log.WaitingForConsumer(logger, queue);

            await Task.Delay(PollInterval, time, session.Stopping);
        }

        if (holdTime > TimeSpan.Zero && await HasConsumerAsync(channel, queue, queueLock.FollowsLostHolder, time, session.Stopping))
        {
            Log.WaitingForMessages(logger, queue, holdTime.TotalSeconds);
            await Task.Delay(holdTime, time, session.Stopping);
        }
    }

    /// <summary>
    /// Whether the queue still counts a consumer. If a node was lost, this waits for the queue's leader, because the leader starts the
    /// broker's timeout, and a queue without one reports 0 messages and 0 consumers.
    /// </summary>
    private static async Task<bool> HasConsumerAsync(
        IChannel channel,
        string queue,
        bool isNodeLost,
        TimeProvider time,
        CancellationToken stopping
    )
    {
        var started = time.GetTimestamp();
        while (true)
        {
            var state = await channel.QueueDeclarePassiveAsync(queue, stopping).WaitAsync(stopping);
            var mayBeElecting = isNodeLost && state is { MessageCount: 0, ConsumerCount: 0 };
            if (!mayBeElecting || time.GetElapsedTime(started) > MaxElectionTime)
                return state.ConsumerCount > 0;

            await Task.Delay(PollInterval, time, stopping);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            LogLevel.Information,
            "The previous consumer of '{Queue}' has not ended yet. This process waits, so that events are applied in order."
        )]
        internal static partial void WaitingForConsumer(ILogger logger, string queue);

        [LoggerMessage(
            LogLevel.Warning,
            "The previous consumer of '{Queue}' may be on a lost broker node. This process waits {Seconds} s until the broker has returned "
                + "its messages, so that events are applied in order. See Messaging:ConsumerDisconnectedTimeout."
        )]
        internal static partial void WaitingForMessages(ILogger logger, string queue, double seconds);
    }
}
