namespace Admin.Data.Products;

/// <summary>The place of a reader in the <see cref="ChangeFeed"/>.</summary>
/// <param name="Position">The position of the last entry that was read; 0 before the first.</param>
/// <param name="Ticks">The time of that entry. In a database that was restored from a backup, another entry can get its position.</param>
/// <param name="Start">The last position when the reader started. It gets current products, so it doesn't depend on earlier entries.</param>
public sealed record FeedBookmark(long Position, long Ticks, long Start);

/// <param name="Product">The product as it is now; null if it is deleted.</param>
public sealed record FeedEntry(long Position, int ProductId, RevisionKind Kind, DateTime ChangedAt, Product? Product);

public sealed record FeedPage(IReadOnlyList<FeedEntry> Entries, FeedBookmark Next);

/// <summary>The only row of its table. Its lock lets one transaction at a time assign positions.</summary>
internal sealed class FeedState
{
    public int Id { get; init; }
    public long LastPosition { get; set; }

    /// <summary>The highest position of an entry that was deleted because of its age.</summary>
    public long ExpiredPosition { get; set; }
}

/// <summary>
/// Lists the product history so that new entries appear only at the end. IDs don't have this order, because a long transaction commits low
/// IDs late. Readers therefore assign positions to committed entries. Writers take no part, so they neither wait nor need to know the feed.
/// </summary>
public sealed class ChangeFeed(AdminDbContext db)
{
    /// <summary>MariaDB turns a list of 1,000 values into a subquery, which can't always use an index.</summary>
    private const int BatchSize = 500;

    /// <summary>The lowest value of <c>Retention:ProductHistory</c>.</summary>
    private static readonly TimeSpan AlwaysKept = TimeSpan.FromDays(1);

    private IQueryable<ProductRevision> WithoutPosition => db.ProductHistory.Where(entry => entry.FeedPosition == null);

    /// <summary>Returns the next entries; null if entries that the reader needs no longer exist.</summary>
    public async Task<FeedPage?> ReadAsync(FeedBookmark? after, int limit, CancellationToken cancellationToken)
    {
        if (await WithoutPosition.AnyAsync(cancellationToken))
            await db.InTransactionAsync(AssignPositionsAsync, cancellationToken);

        after ??= new FeedBookmark(0, 0, (await ReadStateAsync(cancellationToken)).LastPosition);
        var entries = await (
            from entry in db.ProductHistory.AsNoTracking()
            where entry.FeedPosition > after.Position
            from product in db.Products.Where(product => product.Id == entry.ProductId).DefaultIfEmpty()
            orderby entry.FeedPosition
            select new FeedEntry(entry.FeedPosition!.Value, entry.ProductId, entry.Kind, entry.ChangedAt, product)
        )
            .Take(limit)
            .ToListAsync(cancellationToken);

        // Check after reading, because entries can expire at any time.
        if (await IsExpiredAsync(after, cancellationToken))
            return null;

        return new FeedPage(
            entries,
            entries is [.., var last] ? after with { Position = last.Position, Ticks = last.ChangedAt.Ticks } : after
        );
    }

    /// <summary>Returns the bookmark of a reader that needs only the changes that are committed from now on.</summary>
    public async Task<FeedBookmark> FindEndAsync(CancellationToken cancellationToken)
    {
        int assigned;
        do
        {
            assigned = await db.InTransactionAsync(AssignPositionsAsync, cancellationToken);
        } while (assigned == BatchSize);

        var last = (await ReadStateAsync(cancellationToken)).LastPosition;
        return new FeedBookmark(last, (await FindTimeAsync(last, cancellationToken))?.Ticks ?? 0, last);
    }

    /// <summary>Returns the bookmark before the first entry from that time on; null if such entries may have expired.</summary>
    public async Task<FeedBookmark?> FindStartAsync(DateTime since, DateTime now, CancellationToken cancellationToken)
    {
        var end = await FindEndAsync(cancellationToken);
        var expired = (await ReadStateAsync(cancellationToken)).ExpiredPosition;

        // The times of expired entries aren't stored. They are older than the entries that follow them.
        var isComplete =
            expired == 0
            || since >= now - AlwaysKept
            || await db.ProductHistory.AnyAsync(entry => entry.FeedPosition > expired && entry.ChangedAt <= since, cancellationToken);
        if (!isComplete)
            return null;

        var first = await db
            .ProductHistory.Where(entry => entry.ChangedAt >= since)
            .MinAsync(entry => entry.FeedPosition, cancellationToken);
        if (first is null)
            return end;

        var previous = await db
            .ProductHistory.Where(entry => entry.FeedPosition < first)
            .MaxAsync(entry => entry.FeedPosition, cancellationToken)
            ?? 0;
        return new FeedBookmark(previous, (await FindTimeAsync(previous, cancellationToken))?.Ticks ?? 0, expired);
    }

    /// <summary>Returns the entries that a reader has yet to read, in any order.</summary>
    public IQueryable<ProductRevision> After(FeedBookmark bookmark) =>
        db.ProductHistory.Where(entry => entry.FeedPosition == null || entry.FeedPosition > bookmark.Position);

    /// <summary>Ends the bookmarks of readers that haven't read these history entries. Call it before deleting the entries.</summary>
    internal async Task ExpireAsync(List<long> ids, CancellationToken cancellationToken)
    {
        var expired = db.ProductHistory.Where(entry => ids.Contains(entry.Id));
        while (await expired.AnyAsync(entry => entry.FeedPosition == null, cancellationToken))
            await db.InTransactionAsync(AssignPositionsAsync, cancellationToken);

        if (await expired.MaxAsync(entry => entry.FeedPosition, cancellationToken) is { } highest)
        {
            await db.Set<FeedState>()
                .Where(state => state.ExpiredPosition < highest)
                .ExecuteUpdateAsync(update => update.SetProperty(state => state.ExpiredPosition, highest), cancellationToken);
        }
    }

    private async Task<bool> IsExpiredAsync(FeedBookmark bookmark, CancellationToken cancellationToken)
    {
        var time = await FindTimeAsync(bookmark.Position, cancellationToken);
        var state = await ReadStateAsync(cancellationToken);
        var hasMissedEntries = state.ExpiredPosition > Math.Max(bookmark.Position, bookmark.Start);
        var isOfOtherHistory = bookmark.Position > state.ExpiredPosition && time?.Ticks != bookmark.Ticks;
        return hasMissedEntries || isOfOtherHistory;
    }

    /// <summary>The entries of one product keep their order: its lock makes them commit in the order of their IDs.</summary>
    private async Task<int> AssignPositionsAsync(CancellationToken cancellationToken)
    {
        await db.Database.ExecuteSqlAsync(
            $"INSERT INTO product_feed (id, last_position, expired_position) VALUES (1, 0, 0) ON DUPLICATE KEY UPDATE id = id",
            cancellationToken
        );
        var ids = await WithoutPosition.OrderBy(entry => entry.Id).Select(entry => entry.Id).Take(BatchSize).ToListAsync(cancellationToken);
        if (ids.Count == 0)
            return 0;

        var state = await db.Set<FeedState>().SingleAsync(cancellationToken);
        var offset = state.LastPosition + 1 - ids[0];
        state.LastPosition = ids[^1] + offset;
        await db.SaveChangesAsync(cancellationToken);
        return await db
            .ProductHistory.Where(entry => ids.Contains(entry.Id))
            .ExecuteUpdateAsync(update => update.SetProperty(entry => entry.FeedPosition, entry => entry.Id + offset), cancellationToken);
    }

    private Task<DateTime?> FindTimeAsync(long position, CancellationToken cancellationToken) =>
        db
            .ProductHistory.Where(entry => entry.FeedPosition == position)
            .Select(entry => (DateTime?)entry.ChangedAt)
            .SingleOrDefaultAsync(cancellationToken);

    private async Task<FeedState> ReadStateAsync(CancellationToken cancellationToken) =>
        await db.Set<FeedState>().AsNoTracking().SingleOrDefaultAsync(cancellationToken) ?? new FeedState();
}
