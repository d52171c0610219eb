using System.Collections.Concurrent;

namespace ProductPlatform.Messaging.Connection;

/// <summary>
/// Finds queues that no process consumes, for the health check. A connected worker proves nothing, because it can be on standby. For a
/// publisher, a queue without a consumer matters only while messages wait in it. The broker also counts the consumers of a node that
/// is down, so a queue whose waiting messages never become fewer counts as not consumed, too.
/// </summary>
internal sealed class ConsumerWatch(IOptions<MessagingOptions> options, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(3);

    private readonly ConcurrentDictionary<string, long> _absentSince = new();
    private readonly ConcurrentDictionary<string, long> _deadLetters = new();

    /// <summary>Since when each queue has had messages and no consumer.</summary>
    private readonly ConcurrentDictionary<string, long?> _abandonedSince = new();

    /// <summary>The queues that this process consumes or publishes to.</summary>
    internal IEnumerable<string> Queues => _abandonedSince.Keys;

    /// <summary>The last known length of a worker's dead-letter queue.</summary>
    internal IReadOnlyDictionary<string, long> DeadLetters => _deadLetters;

    internal IReadOnlyList<string> UnconsumedQueues =>
        [
            .. _absentSince
                .Where(queue => time.GetElapsedTime(queue.Value) > options.Value.NoConsumerLimit)
                .Select(queue => queue.Key)
                .Order(),
        ];

    internal void Add(IEnumerable<string> queues)
    {
        foreach (var queue in queues)
            _abandonedSince[queue] = null;
    }

    internal TimeSpan? FindWaitWithoutConsumer(string queue) =>
        _abandonedSince.GetValueOrDefault(queue) is { } since ? time.GetElapsedTime(since) : null;

    /// <summary>Runs the work of a session, and meanwhile asks the broker about the queues.</summary>
    internal async Task WatchDuringAsync(
        Func<BrokerSession, Task> work,
        BrokerSession session,
        BrokerRole role,
        IReadOnlyList<string> queues
    )
    {
        using var timer = new PeriodicTimer(Interval, time);

        // The watch ends with the timer. Waiting for its last question would delay the reconnect if the broker is silent.
        _ = WatchAsync(session, role, queues, timer);
        await work(session);
    }

    private async Task WatchAsync(BrokerSession session, BrokerRole role, IReadOnlyList<string> queues, PeriodicTimer timer)
    {
        // The channel closes with the connection of the session.
        IChannel? channel = null;
        Dictionary<string, uint> waiting = [];
        while (await timer.WaitForNextTickAsync())
        {
            foreach (var queue in session.IsBlocked() ? [] : queues)
            {
                if (await IsConsumedAsync(queue))
                    _absentSince.TryRemove(queue, out _);
                else
                    _absentSince.TryAdd(queue, time.GetTimestamp());

                // While an operator reads dead letters, the broker doesn't count them.
                if (
                    role == BrokerRole.Consumer
                    && !Topology.IsSecondary(queue)
                    && await AskAsync(Topology.DeadQueue(queue)) is { ConsumerCount: 0 } dead
                )
                {
                    _deadLetters[dead.QueueName] = dead.MessageCount;
                }
            }
        }

        async Task<bool> IsConsumedAsync(string queue)
        {
            if (await AskAsync(queue) is not { } state)
                return false;

            var isAbandoned = state is { MessageCount: > 0, ConsumerCount: 0 };
            _abandonedSince[queue] = isAbandoned ? _abandonedSince.GetValueOrDefault(queue) ?? time.GetTimestamp() : null;
            var before = waiting.GetValueOrDefault(queue);
            waiting[queue] = state.MessageCount;
            return state.MessageCount > 0 ? state.MessageCount < before : state.ConsumerCount > 0 || role == BrokerRole.Publisher;
        }

        async Task<QueueDeclareOk?> AskAsync(string queue)
        {
            try
            {
                if (channel is not { IsOpen: true })
                    channel = await session.Connection.CreateChannelAsync();
                return await channel.QueueDeclarePassiveAsync(queue);
            }
            catch (Exception)
            {
                // Catch everything: a queue that is missing or doesn't answer delivers nothing.
                return null;
            }
        }
    }
}
