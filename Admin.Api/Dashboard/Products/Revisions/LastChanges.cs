using Admin.Importing.Fields;

namespace Admin.Api.Dashboard.Products.Revisions;

internal static class LastChanges
{
    private const int MaxSearched = 50;

    /// <summary>Returns the recent entries that gave these values their current state, newest first.</summary>
    internal static async Task<List<ProductRevision>> FindAsync(
        AdminDbContext db,
        int id,
        IEnumerable<ProductValue> values,
        CancellationToken cancellationToken
    )
    {
        var changes = await db
            .ProductHistory.Where(entry => entry.ProductId == id)
            .OrderByDescending(entry => entry.Version)
            .Take(MaxSearched)
            .ReadWithPreviousAsync(db, cancellationToken);
        return [.. values.Select(FindLast).OfType<ProductRevision>().Distinct().OrderByDescending(entry => entry.Version)];

        ProductRevision? FindLast(ProductValue value) =>
            changes.Find(change => change.Previous is null || value.Differs(change.Previous.Content, change.Revision.Content))?.Revision;
    }
}
