using Admin.Worker.InternalApi;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;

namespace Admin.Worker.Reconcile;

/// <summary>
/// Waits for delayed messages to find out which likes and removals are lost. The result only affects the report. A correction is safe in
/// any case: if the message of a corrected like arrives later, it is a duplicate.
/// </summary>
internal sealed partial class LostLikeFinder(
    LikeCountCorrector corrector,
    MainClient main,
    QueueDepth queues,
    TimeProvider time,
    ILogger<LostLikeFinder> logger
)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    /// <returns>The likes whose messages have disappeared or are dead letters, and the number of those whose messages may still arrive.</returns>
    internal async Task<(List<MainLike> Lost, int Pending)> FindAsync(
        List<MainLike> missing,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var started = time.GetTimestamp();
        Dictionary<long, long> processedAt = [];
        while (true)
        {
            missing = await corrector.FindMissingAsync(missing, cancellationToken);
            var unconfirmed = missing.Where(like => !processedAt.ContainsKey(like.Id)).ToList();
            if (unconfirmed.Count > 0)
            {
                // Check the outbox before the queue: if the queue is empty afterwards, all messages that have left the outbox have also
                // left the queue.
                var published = await FindPublishedAsync(unconfirmed, cancellationToken);
                if (published.Count > 0 && await IsQueueEmptyAsync(cancellationToken))
                    published.ForEach(id => processedAt[id] = time.GetTimestamp());
            }

            var lost = missing
                .Where(like => processedAt.TryGetValue(like.Id, out var at) && time.GetElapsedTime(at) >= MessagingOptions.StopTimeout)
                .ToList();
            if (lost.Count == missing.Count || time.GetElapsedTime(started) >= timeout)
                return (lost, missing.Count - lost.Count);

            await Task.Delay(Interval, time, cancellationToken);
        }
    }

    /// <summary>Returns the IDs of those <paramref name="likes"/> whose events have left Main's outbox.</summary>
    private async Task<List<long>> FindPublishedAsync(List<MainLike> likes, CancellationToken cancellationToken)
    {
        var remaining = likes.Select(like => like.Id).ToHashSet();
        List<long> published = [];
        while (remaining.Count > 0)
        {
            var page = await main.GetLikesFromAsync(remaining.Min(), cancellationToken);
            published.AddRange(
                page.Where(like => !like.Waiting && !like.LastEvent.Waiting && remaining.Contains(like.Id)).Select(like => like.Id)
            );

            // The next request starts after this page. Likes that no longer exist in Main are not requested again.
            var last = page.Count == 0 ? long.MaxValue : page[^1].Id;
            remaining.RemoveWhere(id => id <= last);
        }

        return published;
    }

    private async Task<bool> IsQueueEmptyAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await queues.CountWaitingAsync(Topology.WorkerQueues(Topology.AdminQueue), cancellationToken) == 0;
        }
        catch (BrokerUnavailableException exception)
        {
            // Without the queue length, no like is reported as lost.
            Log.QueueLengthUnknown(logger, exception.Message);
            return false;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The length of the queue is unknown, so no likes are reported as lost: {Reason}")]
        internal static partial void QueueLengthUnknown(ILogger logger, string reason);
    }
}
