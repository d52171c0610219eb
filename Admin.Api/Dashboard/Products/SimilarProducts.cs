namespace Admin.Api.Dashboard.Products;

/// <summary>Finds products with similar words if no product has the words of the search.</summary>
internal static class SimilarProducts
{
    private const int MaxShown = 6;

    internal static async Task<IReadOnlyList<Product>> FindAsync(
        AdminDbContext db,
        ProductTitles titles,
        string search,
        CancellationToken cancellationToken
    )
    {
        using var started = await titles.StartSearchAsync(new TitleQuery(search), cancellationToken);
        var ids = started.FindSimilar().Descending().Take(MaxShown).ToList();
        return await db
            .Products.AsNoTracking()
            .Where(product => ids.Contains(product.Id))
            .OrderByDescending(product => product.Id)
            .ToListAsync(cancellationToken);
    }
}
