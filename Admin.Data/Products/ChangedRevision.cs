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

    /// <summary>Completes untracked entries that a version without details or without galleries has written.</summary>
    public static async Task CompleteDetailsAsync(
        this AdminDbContext db,
        IEnumerable<ProductRevision> entries,
        CancellationToken cancellationToken
    )
    {
        foreach (var chunk in entries.Where(entry => !entry.HadDisplay && entry.Kind != RevisionKind.Created).Chunk(IdsPerQuery))
        {
            var ids = chunk.Select(entry => entry.ProductId).Distinct().ToList();
            var withoutDetails = chunk.Where(entry => !entry.HadDetails).Select(entry => entry.ProductId).Distinct().ToList();
            var newest = chunk.Max(entry => entry.Version);
            var known = await db
                .ProductHistory.AsNoTracking()
                .Where(entry => ids.Contains(entry.ProductId) && entry.Version < newest)
                .Where(entry => entry.HadDisplay || (entry.HadDetails && withoutDetails.Contains(entry.ProductId)))
                .ToListAsync(cancellationToken);
            var byProduct = known.ToLookup(entry => entry.ProductId);
            foreach (var entry in chunk)
                entry.CompleteDetails(byProduct[entry.ProductId]);
        }
    }
}
