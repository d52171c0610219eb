using Admin.Importing.Fields;

namespace Admin.Api.Dashboard.Audit;

/// <summary>
/// Reads the products' history and the audit log as one list, the newest changes first. Changes of products with the same time and user are
/// one bulk change, so a page is limited by the number of different times. Each page reads at most <see cref="MaxScannedEntries"/> entries per
/// table, so that a search for a rare name doesn't read everything.
/// </summary>
internal sealed class ChangeReader(AdminDbContext db)
{
    internal const int PageSize = 50;
    internal const int MaxScannedEntries = 50_000;

    /// <summary>Larger imports are described by an example, because comparing all their products would slow down the list.</summary>
    private const int MaxComparedProducts = 200;

    // An export reads many pages. They share a floor until they reach it; otherwise each page would look for its own.
    private (DateTime? Time, bool IsKnown) _floor;

    /// <param name="before">The UTC time before which the page starts; null for the first page.</param>
    /// <param name="size">The maximum number of different times on the page.</param>
    internal async Task<ChangePage> ReadAsync(ChangeFilter filter, DateTime? before, int size, CancellationToken cancellationToken)
    {
        var (start, end) = filter.Range;
        end = before < end ? before.Value : end;
        var isWholeName = await db.Users.AnyAsync(user => user.UserName == filter.Who, cancellationToken);
        var names = await filter.ReadNamesAsync(db, cancellationToken);
        var revisions = filter.Apply(db.ProductHistory.AsNoTracking(), names, isWholeName);
        var entries = filter.Apply(db.AuditLog.AsNoTracking(), names, isWholeName);
        if (!_floor.IsKnown || _floor.Time >= end)
            _floor = (await FindFloorAsync(), true);
        var floor = _floor.Time;
        var from = floor ?? start;
        var moments = await Newest(revisions.Select(entry => entry.ChangedAt))
            .Union(Newest(entries.Select(entry => entry.At)))
            .OrderByDescending(at => at)
            .Take(size + 1)
            .ToListAsync(cancellationToken);
        var isFull = moments.Count > size;
        if (isFull)
            moments.RemoveAt(size);
        var changes = await ReadAsync(revisions, entries, moments, countAll: filter.IsActive, cancellationToken);
        return new ChangePage(changes, isFull ? moments[^1] : floor, isFull ? null : floor);

        // Returns the time at which the search of a page stops; null if it can read all entries.
        async Task<DateTime?> FindFloorAsync()
        {
            // A product has few entries, and an index finds them.
            if (filter.Product is not null)
                return null;

            var products =
                filter.RevisionKinds.Count > 0 ? await FindOldestAsync(db.ProductHistory.Select(entry => entry.ChangedAt)) : null;
            var others = filter.AuditKinds.Count > 0 ? await FindOldestAsync(db.AuditLog.Select(entry => entry.At)) : null;
            return new[] { products, others }.Max();
        }

        async Task<DateTime?> FindOldestAsync(IQueryable<DateTime> times)
        {
            var between = times.Where(at => at >= start && at < end);
            var oldest = await between.OrderByDescending(at => at).Take(MaxScannedEntries).MinAsync(at => (DateTime?)at, cancellationToken);
            return oldest is not null && await between.AnyAsync(at => at < oldest, cancellationToken) ? oldest : null;
        }

        IQueryable<DateTime> Newest(IQueryable<DateTime> times) =>
            times.Where(at => at >= from && at < end).GroupBy(at => at).Select(same => same.Key).OrderByDescending(at => at).Take(size + 1);
    }

    /// <param name="countAll">Whether to count the products that <paramref name="revisions"/> leaves out of a bulk change.</param>
    internal async Task<IReadOnlyList<Change>> ReadAsync(
        IQueryable<ProductRevision> revisions,
        IQueryable<AuditEntry> entries,
        List<DateTime> moments,
        bool countAll,
        CancellationToken cancellationToken
    )
    {
        var totals = countAll ? await CountAsync(db, moments, cancellationToken) : [];
        var counts = await revisions
            .Where(entry => moments.Contains(entry.ChangedAt))
            .GroupBy(entry => new
            {
                entry.ChangedAt,
                entry.Actor,
                entry.Kind,
            })
            .Select(same => new
            {
                same.Key,
                Count = same.Count(),
                First = same.Min(entry => entry.Id),
            })
            .ToListAsync(cancellationToken);
        // MySQL returns groups in any order, and the first kind of a batch provides its example.
        var batches = counts.OrderBy(count => count.Key.Kind).GroupBy(count => (At: count.Key.ChangedAt, count.Key.Actor)).ToList();
        var first = batches.ConvertAll(batch => batch.First().First);
        var examples = await db.ProductHistory.Where(entry => first.Contains(entry.Id)).ReadWithPreviousAsync(db, cancellationToken);
        var products = examples.ToDictionary(product => product.Revision.Id);
        var logged = await entries.Where(entry => moments.Contains(entry.At)).ToListAsync(cancellationToken);
        var changes = batches.ConvertAll(batch => new Change(batch.Key.At, batch.Key.Actor)
        {
            Entry = logged.Find(entry => entry.Kind == AuditKind.Imported && (entry.At, entry.Actor) == batch.Key),
            Products = [.. batch.Select(count => new ProductCount(count.Key.Kind, count.Count))],
            Example = products.GetValueOrDefault(batch.First().First),
            Total = totals.GetValueOrDefault(batch.Key),
        });
        for (var index = 0; index < changes.Count; index++)
            changes[index] = changes[index] with { ChangesOnlyPrices = await IsPriceImportAsync(changes[index], cancellationToken) };

        var others = logged.Except(changes.Select(change => change.Entry).OfType<AuditEntry>());
        return
        [
            .. changes
                .Concat(others.Select(entry => new Change(entry.At, entry.Actor) { Entry = entry }))
                .OrderByDescending(change => change.At)
                .ThenByDescending(change => change.Entry?.Id),
        ];
    }

    private async Task<bool> IsPriceImportAsync(Change change, CancellationToken cancellationToken)
    {
        if (
            change
                is not {
                    Entry: not null,
                    Products: [{ Count: > 1 and <= MaxComparedProducts }],
                    Total: <= MaxComparedProducts,
                    Example: { } example
                }
            || !IsPriceChange(example)
        )
        {
            return false;
        }

        var all = await db
            .ProductHistory.AsNoTracking()
            .Where(entry => entry.ChangedAt == change.At && entry.Actor == change.Actor)
            .ReadWithPreviousAsync(db, cancellationToken);
        return all.All(IsPriceChange);

        static bool IsPriceChange(ChangedRevision product) =>
            product is { Revision: { Kind: RevisionKind.Updated } now, Previous: { } before }
            && now.Hidden == before.Hidden
            && ProductValue.FindChanged(before.Content, now.Content).SequenceEqual([ProductValue.Prices]);
    }

    /// <summary>Counts the products per user and time. All changes of a bulk change have the same time.</summary>
    internal static async Task<Dictionary<(DateTime At, string Actor), int>> CountAsync(
        AdminDbContext db,
        IReadOnlyCollection<DateTime> moments,
        CancellationToken cancellationToken
    ) =>
        await db
            .ProductHistory.Where(entry => moments.Contains(entry.ChangedAt))
            .GroupBy(entry => new { entry.ChangedAt, entry.Actor })
            .Select(same => new { same.Key, Count = same.Count() })
            .ToDictionaryAsync(same => (same.Key.ChangedAt, same.Key.Actor), same => same.Count, cancellationToken);
}
