using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>An entry of the product history with the previous entry of its product.</summary>
/// <param name="Previous">Null if the previous entry doesn't exist or has been deleted.</param>
public sealed record ChangedRevision(ProductRevision Revision, ProductRevision? Previous);

public static class ChangedRevisions
{
    /// <summary>MariaDB turns a list of 1,000 values into a subquery, which can't always use an index.</summary>
    private const int IdsPerQuery = 500;

    /// <summary>Reads entries and their previous ones. Each entry costs additional index lookups.</summary>
    public static async Task<List<ChangedRevision>> ReadWithPreviousAsync(
        this IQueryable<ProductRevision> entries,
        AdminDbContext db,
        CancellationToken cancellationToken
    )
    {
        var history = db.ProductHistory.AsNoTracking();
        var rows = await entries
            .AsNoTracking()
            .Select(entry => new
            {
                Entry = entry,
                PreviousId = history
                    .Where(before => before.ProductId == entry.ProductId && before.Version < entry.Version)
                    .OrderByDescending(before => before.Version)
                    .Select(before => before.Id)
                    .FirstOrDefault(),
            })
            .ToListAsync(cancellationToken);
        List<ProductRevision> earlier = [];
        foreach (var ids in rows.Select(row => row.PreviousId).Where(id => id > 0).Distinct().Chunk(IdsPerQuery))
            earlier.AddRange(await history.Where(entry => ids.Contains(entry.Id)).ToListAsync(cancellationToken));

        await db.CompleteDetailsAsync([.. rows.Select(row => row.Entry), .. earlier], cancellationToken);
        var byId = earlier.ToDictionary(entry => entry.Id);
        return rows.ConvertAll(row => new ChangedRevision(row.Entry, byId.GetValueOrDefault(row.PreviousId)));
    }

    /// <summary>Returns the entry with the values that a product had in a version; null if the history lacks it.</summary>
    public static async Task<ProductRevision?> FindVersionAsync(
        this AdminDbContext db,
        int id,
        long version,
        CancellationToken cancellationToken
    )
    {
        // A resync makes versions without entries.
        var found = await db
            .ProductHistory.AsNoTracking()
            .Where(entry => entry.ProductId == id && entry.Version <= version)
            .OrderByDescending(entry => entry.Version)
            .FirstOrDefaultAsync(cancellationToken);
        await db.CompleteDetailsAsync(found is null ? [] : [found], cancellationToken);
        return found;
    }

    /// <summary>Completes untracked entries that a version with fewer fields has written.</summary>
    public static async Task CompleteDetailsAsync(
        this AdminDbContext db,
        IEnumerable<ProductRevision> entries,
        CancellationToken cancellationToken
    )
    {
        var incomplete = entries.Where(entry => !entry.MissingMembers.IsEmpty && entry.Kind != RevisionKind.Created);
        foreach (var chunk in incomplete.GroupBy(entry => entry.MissingMembers).SelectMany(group => group.Chunk(IdsPerQuery)))
        {
            var ids = chunk.Select(entry => entry.ProductId).Distinct().ToList();
            var newest = chunk.Max(entry => entry.Version);
            var known = await db
                .ProductHistory.AsNoTracking()
                .Where(entry => ids.Contains(entry.ProductId) && entry.Version < newest)
                .WhereContainsAny(chunk[0].MissingMembers)
                .ToListAsync(cancellationToken);
            var byProduct = known.ToLookup(entry => entry.ProductId);
            foreach (var entry in chunk)
                entry.CompleteDetails(byProduct[entry.ProductId]);
        }
    }

    private static IQueryable<ProductRevision> WhereContainsAny(this IQueryable<ProductRevision> entries, MemberSet members)
    {
        var wantsFirst = members.Overlaps(MemberSet.First);
        var wantsDisplay = members.Overlaps(MemberSet.Display);
        return entries.Where(entry =>
            (wantsFirst && entry.HadDetails) || (wantsDisplay && entry.HadDisplay) || (entry.HadOtherMembers & members.Bits) != 0
        );
    }
}
