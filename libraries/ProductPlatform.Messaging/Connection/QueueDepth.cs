namespace ProductPlatform.Messaging.Connection;

/// <summary>Counts the messages of a queue. If the count is uncertain, it throws an exception instead of returning 0.</summary>
public sealed class QueueDepth(BrokerConnector connector, TimeProvider time)
{
    private static readonly TimeSpan ReturnTimeout = TimeSpan.FromSeconds(15);

    /// <summary>A consumer that stays for longer may belong to a node that is down.</summary>
    private static readonly TimeSpan UsualReturnTime = TimeSpan.FromSeconds(1);

    /// <summary>
    /// If the leader of a quorum queue does not answer within this time, the broker reports 0 messages and 0 consumers
    /// (rabbit_quorum_queue:stat/2).
    /// </summary>
    private static readonly TimeSpan LeaderTimeout = TimeSpan.FromMilliseconds(250);

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(50);

    /// <summary>The broker logs an error for each attempt during an election.</summary>
    private static readonly TimeSpan ElectionPoll = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// Counts the messages that wait for a consumer, without those that were delivered and not yet acknowledged. If an operator is reading
    /// dead letters, it waits until they are returned.
    /// </summary>
    /// <exception cref="BrokerUnavailableException">The number cannot be determined.</exception>
    public Task<long> CountWaitingAsync(string queue, CancellationToken cancellationToken) => CountWaitingAsync([queue], cancellationToken);

    /// <summary>
    /// Counts the waiting messages of several queues together, and waits for a queue that elects a leader. The broker closes the whole
    /// connection that tries to get a message from such a queue, so no other work may share this connection.
    /// </summary>
    /// <exception cref="BrokerUnavailableException">The number cannot be determined.</exception>
    public async Task<long> CountWaitingAsync(IReadOnlyList<string> queues, CancellationToken cancellationToken)
    {
        var started = time.GetTimestamp();
        while (true)
        {
            var connection = await connector.ConnectForOperatorAsync("queue depth", cancellationToken);
            await using var closing = connection.CloseOnDispose();
            try
            {
                var count = 0L;
                foreach (var queue in queues)
                    count += await CountAsync(connection, queue, cancellationToken);
                return count;
            }
            catch (BrokerUnavailableException)
                when (connection.CloseReason is { Initiator: ShutdownInitiator.Peer, ReplyCode: Constants.InternalError }
                    && time.GetElapsedTime(started) <= ReturnTimeout
                )
            {
                await Task.Delay(ElectionPoll, time, cancellationToken);
            }
        }
    }

    /// <summary>
    /// Repeats the query until the count is certain. A dead-letter queue must also have no consumer: the broker returns the messages of a
    /// consumer when it removes the consumer, which can be long after the consumer closed its channel.
    /// </summary>
    private async Task<long> CountAsync(IConnection connection, string queue, CancellationToken cancellationToken)
    {
        var started = time.GetTimestamp();
        var wasBrokerQuick = false;
        var isLeaderSilent = false;
        while (time.GetElapsedTime(started) <= ReturnTimeout)
        {
            try
            {
                var asked = time.GetTimestamp();
                await using var channel = await connection.CreateChannelAsync(cancellationToken: cancellationToken);
                wasBrokerQuick |= time.GetElapsedTime(asked) < LeaderTimeout / 2;

                asked = time.GetTimestamp();
                var state = await channel.QueueDeclarePassiveAsync(queue, cancellationToken);
                var isLateZero = state is { MessageCount: 0, ConsumerCount: 0 } && time.GetElapsedTime(asked) >= LeaderTimeout;
                var isEarly = time.GetElapsedTime(started) < UsualReturnTime;
                // If all answers are slow, for example over a long distance, a delay doesn't indicate a busy leader.
                isLeaderSilent = isLateZero && (wasBrokerQuick || isEarly);
                if (!isLeaderSilent && await IsCertainAsync(channel, state, isEarly, cancellationToken))
                    return state.MessageCount;
            }
            catch (OperationInterruptedException exception) when (exception.ShutdownReason?.ReplyCode == Constants.NotFound)
            {
                return 0;
            }
            catch (Exception exception)
                when (exception is OperationInterruptedException or TimeoutException or OperationCanceledException
                    && !cancellationToken.IsCancellationRequested
                )
            {
                throw new BrokerUnavailableException(DescribeSilence(queue, BrokerFailure.GetReason(exception)), exception);
            }

            await Task.Delay(Poll, time, cancellationToken);
        }

        throw new BrokerUnavailableException(
            isLeaderSilent
                ? DescribeSilence(queue, "its leader is silent")
                : $"The messages of '{queue}' are being read, or are still being returned to it. Try again in a moment."
        );
    }

    private static string DescribeSilence(string queue, string reason) =>
        $"The queue '{queue}' does not answer ({reason}). A majority of the nodes that host it must run. Start them, then try again.";

    private async Task<bool> IsCertainAsync(IChannel channel, QueueDeclareOk state, bool isEarly, CancellationToken cancellationToken)
    {
        var hasConsumer = isEarly
            ? state.ConsumerCount > 0
            : await new QueueLock(connector, state.QueueName).HasLiveConsumerAsync(state.ConsumerCount, cancellationToken);
        return hasConsumer
            ? !Topology.IsDeadQueue(state.QueueName)
            : state.MessageCount > 0 || await IsEmptyAsync(channel, state, cancellationToken);
    }

    /// <summary>
    /// Verifies that a queue is empty. The broker also reports 0 messages and 0 consumers, without delay, when a quorum queue has no leader.
    /// An attempt to get a message is certain, because a majority of the queue's nodes must answer. Don't use it if the leader is only
    /// busy. The broker would append the message to those that were returned earlier, which changes the order of dead letters.
    /// If the account has no permission to read the queue, the reported count is used.
    /// </summary>
    private static async Task<bool> IsEmptyAsync(IChannel channel, QueueDeclareOk state, CancellationToken cancellationToken)
    {
        try
        {
            // When the channel closes, the broker returns the message to the queue.
            if (await channel.BasicGetAsync(state.QueueName, autoAck: false, cancellationToken) is not null)
                return false;

            // The same check of another process may have taken the only message. It counts as a consumer until it returns the message.
            var after = await channel.QueueDeclarePassiveAsync(state.QueueName, cancellationToken);
            return after.MessageCount == 0 && after.ConsumerCount <= state.ConsumerCount;
        }
        catch (OperationInterruptedException exception) when (exception.ShutdownReason?.ReplyCode == Constants.AccessRefused)
        {
            return true;
        }
    }
}
