using System.Text.Json;
using Admin.Data.Consistency;
using Admin.Data.Products;
using Admin.Worker.InternalApi;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Options;
using ProductPlatform.Processes.CommandLine;

namespace Admin.Worker.Consistency;

/// <summary>Chooses what a round compares: the changes since the previous round or, now and then, everything.</summary>
internal sealed class RoundRunner(
    AdminDbContext db,
    MainClient main,
    CatalogueRepair catalogue,
    LikeRepair likes,
    PrintedCommands commands,
    IOptions<ConsistencyOptions> options,
    TimeProvider time
)
{
    /// <summary>The pause between complete passes grows with the data, so that their average cost doesn't.</summary>
    private static readonly TimeSpan PausePerRow = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan MinCompletePause = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan MaxCompletePause = TimeSpan.FromDays(1);

    /// <summary>If a round is later than this, Admin's database can have been restored.</summary>
    private static readonly TimeSpan MaxGap = TimeSpan.FromMinutes(3);

    private DateTime Now => time.GetUtcNow().UtcDateTime;

    internal async Task<RoundResult> RunAsync(Round round, ConsistencyState state, CancellationToken cancellationToken)
    {
        var stored = state.Progress is null ? null : JsonSerializer.Deserialize<Progress>(state.Progress);
        var start = await main.GetPositionAsync(stored?.Main, cancellationToken);
        var progress =
            stored is not null && start.FollowsPrevious
                ? stored
                : new Progress(Feed: 0, start, LikeProgress.Start(start), DateTime.MinValue);
        round.IsAfterRestore = stored is not null && !start.FollowsPrevious;
        round.IsFirst = state.ComparedAt is null;
        round.IsComplete = Now >= progress.CompleteAt || Now - state.ComparedAt > options.Value.Interval + MaxGap;

        var feed = await FindEndOfFeedAsync(progress.Feed, cancellationToken);
        var (changed, restored) = round.IsComplete ? ([], []) : await ListChangedAsync(progress, feed, cancellationToken);
        await catalogue.RunAsync(round, changed, cancellationToken);
        var haveArrived = await likes.RunAsync(round, progress.Likes.Settled, restored, cancellationToken);

        // The next round must notice if Main loses what it has applied during this one. If it already has, the start stays and shows it.
        var end = round.Rows > 0 ? await main.GetPositionAsync(start, cancellationToken) : start;
        var next = new Progress(
            feed,
            end.FollowsPrevious ? end : start,
            haveArrived ? progress.Likes.Advance(start) : progress.Likes,
            round.IsComplete ? Now + GetCompletePause(round.Rows) : progress.CompleteAt
        )
        {
            StartedAt = start.Time,
        };
        var lasting = round.GetLasting();
        var report = DifferenceText.Describe(lasting, commands, options.Value.Repair);
        return new RoundResult(JsonSerializer.Serialize(next), round.GetChangedDifferences(), lasting.Count, report);
    }

    private static TimeSpan GetCompletePause(long rows) =>
        TimeSpan.FromTicks(Math.Clamp(rows * PausePerRow.Ticks, MinCompletePause.Ticks, MaxCompletePause.Ticks));

    private async Task<long> FindEndOfFeedAsync(long position, CancellationToken cancellationToken)
    {
        var feed = new ChangeFeed(db);
        var hasChanges = await feed.After(new FeedBookmark(position, Ticks: 0, Start: 0)).AnyAsync(cancellationToken);
        return hasChanges ? (await feed.FindEndAsync(cancellationToken)).Position : position;
    }

    /// <summary>Returns the products that either service has changed since the previous round.</summary>
    private async Task<(HashSet<int> All, List<int> Restored)> ListChangedAsync(
        Progress progress,
        long last,
        CancellationToken cancellationToken
    )
    {
        HashSet<int> all = [.. await main.GetChangedProductsAsync(progress.StartedAt, cancellationToken)];
        List<int> restored = [];
        if (last == progress.Feed)
            return (all, restored);

        var changes = db
            .ProductHistory.Where(entry => entry.FeedPosition > progress.Feed && entry.FeedPosition <= last)
            .Select(entry => new { entry.ProductId, entry.Kind });
        await foreach (var change in changes.AsAsyncEnumerable().WithCancellation(cancellationToken))
        {
            all.Add(change.ProductId);
            if (change.Kind == RevisionKind.Restored)
                restored.Add(change.ProductId);
        }

        return (all, restored);
    }
}
