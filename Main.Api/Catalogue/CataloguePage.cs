using Main.Data.Browsing;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Searching;

namespace Main.Api.Catalogue;

internal sealed record CataloguePage(CatalogueQuery Query, int Total, IReadOnlyList<Item> Items)
{
    internal const int PageSize = 24;

    /// <summary>Whether no product has the words of the search, so that the list has products with similar words.</summary>
    internal bool IsSimilar { get; private init; }

    internal int Pages => CountPages(Total);

    /// <summary>Returns the pages to link: the first, the last and those next to the current one. Null represents omitted pages.</summary>
    internal IEnumerable<int?> PageNumbers()
    {
        var before = 0;
        int[] shown = [1, Query.Page - 1, Query.Page, Query.Page + 1, Pages];
        foreach (var page in shown.Where(page => page >= 1 && page <= Pages).Distinct().Order())
        {
            // Show a single omitted page, because the ellipsis needs the same space.
            if (page > before + 1)
                yield return page == before + 2 ? page - 1 : null;
            yield return before = page;
        }
    }

    internal static async Task<CataloguePage> FindAsync(
        MainDbContext db,
        CatalogueSummary summary,
        ProductTitles titles,
        CatalogueQuery query,
        CancellationToken cancellationToken
    )
    {
        var category = query.Category is null ? null : await summary.FindAsync(db, query.Category, cancellationToken);
        var canonical = query with { Category = category?.Name };
        if (query.Search.Length > 0)
            return await SearchAsync(db, titles, canonical, category, cancellationToken);

        titles.Prepare();
        var selection = new ProductSelection(db, query.Sort, category);
        var total = category?.Products ?? summary.Total;
        return await ReadPageAsync(db, canonical, total, skip => selection.ListAsync(skip, PageSize, cancellationToken), cancellationToken);
    }

    /// <summary>Reads a page of the products with these IDs, in their order.</summary>
    internal static Task<CataloguePage> ReadAsync(
        MainDbContext db,
        List<int> ids,
        CatalogueQuery query,
        CancellationToken cancellationToken
    ) => ReadPageAsync(db, query, ids.Count, skip => Task.FromResult(ids.Skip(skip).Take(PageSize).ToList()), cancellationToken);

    private static async Task<CataloguePage> SearchAsync(
        MainDbContext db,
        ProductTitles titles,
        CatalogueQuery query,
        Category? category,
        CancellationToken cancellationToken
    )
    {
        var search = new TitleQuery(query.Search);
        var exact = await titles.FindAsync(search, cancellationToken);
        var matches = exact.Count > 0 ? exact : await titles.FindSimilarAsync(search, cancellationToken);
        var selection = new ProductSelection(db, query.Sort, category, matches);
        var total = await selection.CountAsync(cancellationToken);
        var page = await ReadPageAsync(db, query, total, skip => selection.ListAsync(skip, PageSize, cancellationToken), cancellationToken);
        return page with { IsSimilar = exact.Count == 0 && total > 0 };
    }

    /// <param name="findIds">Returns the IDs of a page, given the number of products before it.</param>
    private static async Task<CataloguePage> ReadPageAsync(
        MainDbContext db,
        CatalogueQuery query,
        int total,
        Func<int, Task<List<int>>> findIds,
        CancellationToken cancellationToken
    )
    {
        var current = query with { Page = Math.Clamp(query.Page, 1, CountPages(total)) };
        return new CataloguePage(current, total, await Item.ReadAsync(db, await findIds((current.Page - 1) * PageSize), cancellationToken));
    }

    private static int CountPages(int total) => Math.Max(1, (total + PageSize - 1) / PageSize);
}
