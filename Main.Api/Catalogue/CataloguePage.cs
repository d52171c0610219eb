using Main.Data.Browsing;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Searching;

namespace Main.Api.Catalogue;

internal sealed record CataloguePage(CatalogueQuery Query, int Total, IReadOnlyList<Item> Items)
{
    internal const int PageSize = 24;

    /// <summary>A search with at most this many results also shows similar products.</summary>
    private const int MaxFewResults = 5;

    /// <summary>The number of items at the end of the page that have only words similar to those of the search.</summary>
    internal int Similar { get; private init; }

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
        ShopSearch search,
        CatalogueQuery query,
        CancellationToken cancellationToken
    )
    {
        var category = query.Category is null ? null : await summary.FindAsync(db, query.Category, cancellationToken);
        var canonical = query with { Category = category?.Name };
        if (query.Search.Length > 0)
            return await SearchAsync(db, search, canonical, category, cancellationToken);

        search.Prepare();
        var selection = new ProductSelection(db, query.Sort, category);
        var total = category?.Products ?? summary.Total;
        return await ReadPageAsync(db, canonical, total, skip => selection.ListAsync(skip, PageSize, cancellationToken), cancellationToken);
    }

    /// <summary>Reads a page of the products with these IDs. They keep their order unless the query has one.</summary>
    internal static async Task<CataloguePage> ReadAsync(
        MainDbContext db,
        List<int> ids,
        CatalogueQuery query,
        CancellationToken cancellationToken
    )
    {
        var sorted = query.Sort == CatalogueQuery.DefaultSort ? ids : await ProductOrder.SortAsync(db, ids, query.Sort, cancellationToken);
        return await ReadPageAsync(
            db,
            query,
            sorted.Count,
            skip => Task.FromResult(sorted.Skip(skip).Take(PageSize).ToList()),
            cancellationToken
        );
    }

    private static async Task<CataloguePage> SearchAsync(
        MainDbContext db,
        ShopSearch search,
        CatalogueQuery query,
        Category? category,
        CancellationToken cancellationToken
    )
    {
        var words = new TitleQuery(query.Search);
        var exact = await ReadMatchesAsync(await search.FindAsync(words, cancellationToken));
        if (exact.Total > MaxFewResults)
            return exact;

        var matches = await search.FindSimilarAsync(words, cancellationToken);
        if (exact.Total == 0)
        {
            var page = await ReadMatchesAsync(matches);
            return page with { Similar = page.Items.Count };
        }

        // Similar products only fill the page of the exact ones. Usually there are none, which needs no query.
        var listed = exact.Items.Select(item => item.Id).ToList();
        if (!matches.Ascending().Except(listed).Any())
            return exact;

        var ids = await new ProductSelection(db, query.Sort, category, matches).ListAsync(0, PageSize, cancellationToken);
        var similar = await Item.ReadAsync(db, [.. ids.Except(listed).Take(PageSize - exact.Total)], cancellationToken);
        return exact with { Total = exact.Total + similar.Count, Items = [.. exact.Items, .. similar], Similar = similar.Count };

        async Task<CataloguePage> ReadMatchesAsync(TitleMatches found)
        {
            var selection = new ProductSelection(db, query.Sort, category, found);
            var total = await selection.CountAsync(cancellationToken);
            return await ReadPageAsync(
                db,
                query,
                total,
                async skip => total == 0 ? [] : await selection.ListAsync(skip, PageSize, cancellationToken),
                cancellationToken
            );
        }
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
