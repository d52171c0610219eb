using Microsoft.Extensions.Options;
using ProductPlatform.Messaging.Connection;

namespace Admin.Worker.Consistency;

/// <summary>The way of some events from the outbox of one service to the database of the other.</summary>
internal interface IEventPath<TEvent>
{
    IReadOnlyList<string> Queues { get; }

    /// <summary>Returns those of the events that have left the outbox.</summary>
    Task<List<TEvent>> FindPublishedAsync(List<TEvent> events, CancellationToken cancellationToken);

    /// <summary>Returns those of the events that the receiver hasn't applied.</summary>
    Task<List<TEvent>> FindMissingAsync(List<TEvent> events, CancellationToken cancellationToken);
}

/// <summary>
/// Waits for missing events to tell a loss from a backlog. A wrong result does no harm: if the message of a repaired event arrives later,
/// it is a duplicate.
/// </summary>
internal sealed partial class LossFinder(
    QueueDepth queues,
    IOptions<ConsistencyOptions> options,
    TimeProvider time,
    ILogger<LossFinder> logger
)
{
    private static readonly TimeSpan MinPause = TimeSpan.FromMilliseconds(500);

    /// <summary>Many events are checked less often, so that the checks don't slow down the worker that has the backlog.</summary>
    private static readonly TimeSpan PausePerEvent = TimeSpan.FromMicroseconds(200);

    private bool _hasWarned;

    /// <returns>The events whose messages have disappeared or are dead letters, and those whose messages may still arrive.</returns>
    internal async Task<(List<TEvent> Lost, List<TEvent> Pending)> FindAsync<TEvent>(
        IEventPath<TEvent> path,
        List<TEvent> missing,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
        where TEvent : notnull
    {
        var started = time.GetTimestamp();
        var applyTime = options.Value.ApplyTime;
        Dictionary<TEvent, long> takenAt = [];
        while (missing.Count > 0)
        {
            // Check the outbox before the queue: if the queue is empty afterwards, all messages that have left the outbox have also left
            // the queue.
            var unconfirmed = missing.FindAll(item => !takenAt.ContainsKey(item));
            var published = unconfirmed.Count > 0 ? await path.FindPublishedAsync(unconfirmed, cancellationToken) : [];
            if (published.Count > 0 && await AreEmptyAsync(path.Queues, cancellationToken))
                published.ForEach(item => takenAt[item] = time.GetTimestamp());

            var checkedAt = time.GetTimestamp();
            missing = await path.FindMissingAsync(missing, cancellationToken);
            var isLost = missing.ToLookup(item => takenAt.TryGetValue(item, out var at) && time.GetElapsedTime(at, checkedAt) >= applyTime);
            if (!isLost[false].Any() || time.GetElapsedTime(started, checkedAt) >= timeout)
                return ([.. isLost[true]], [.. isLost[false]]);

            var pause = MinPause + missing.Count * PausePerEvent;
            await Task.Delay(pause < applyTime ? pause : applyTime, time, cancellationToken);
        }

        return ([], []);
    }

    private async Task<bool> AreEmptyAsync(IReadOnlyList<string> names, CancellationToken cancellationToken)
    {
        try
        {
            return await queues.CountWaitingAsync(names, cancellationToken) == 0;
        }
        catch (BrokerUnavailableException exception)
        {
            if (!_hasWarned)
                Log.QueueLengthUnknown(logger, exception.Message);

            _hasWarned = true;
            return false;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The length of the queue is unknown, so no events are reported as lost: {Reason}")]
        internal static partial void QueueLengthUnknown(ILogger logger, string reason);
    }
}
