using Main.Api.Rest.Products;
using ProductPlatform.Database.Searching;

namespace Main.Api.Storefront;

internal sealed record Catalogue(CatalogueQuery Query, int Total, IReadOnlyList<Item> Items)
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

    internal static async Task<Catalogue> FindAsync(
        MainDbContext db,
        ProductList list,
        ProductTitles titles,
        CatalogueQuery query,
        CancellationToken cancellationToken
    )
    {
        if (query.Search.Length > 0)
            return await SearchAsync(db, titles, query, cancellationToken);

        titles.Prepare();
        return await ReadPageAsync(
            db,
            query,
            await list.CountAsync(),
            skip => SortedIds(db, query.Sort).Skip(skip).Take(PageSize).ToListAsync(cancellationToken),
            cancellationToken
        );
    }

    /// <summary>Reads a page of the products with these IDs, in their order.</summary>
    internal static Task<Catalogue> ReadAsync(MainDbContext db, List<int> ids, CatalogueQuery query, CancellationToken cancellationToken) =>
        ReadPageAsync(db, query, ids.Count, skip => Task.FromResult(ids.Skip(skip).Take(PageSize).ToList()), cancellationToken);

    /// <summary>Returns the IDs of all products, the newest first among equals. Both orders read only an index.</summary>
    internal static IQueryable<int> SortedIds(MainDbContext db, Sorting sort, bool onlyLiked = false)
    {
        var products = db.Products.Where(product => product.DeletedAt == null);
        if (onlyLiked)
            products = products.Where(product => product.Likes > 0);

        var sorted =
            sort == Sorting.MostLiked
                ? products.OrderByDescending(product => product.Likes).ThenByDescending(product => product.Id)
                : products.OrderByDescending(product => product.Id);
        return sorted.Select(product => product.Id);
    }

    private static async Task<Catalogue> SearchAsync(
        MainDbContext db,
        ProductTitles titles,
        CatalogueQuery query,
        CancellationToken cancellationToken
    )
    {
        var search = new TitleQuery(query.Search);
        var exact = await titles.FindAsync(search, cancellationToken);
        var matches = exact.Count > 0 ? exact : await titles.FindSimilarAsync(search, cancellationToken);
        var page = await ReadPageAsync(db, query, matches.Count, FindIdsAsync, cancellationToken);
        return page with { IsSimilar = matches.Count > exact.Count };

        // The database sorts only the products with likes. If these don't fill the page, the others follow, the newest first.
        async Task<List<int>> FindIdsAsync(int skip)
        {
            var liked =
                query.Sort == Sorting.MostLiked
                    ? await matches.TakeAsync(SortedIds(db, query.Sort, onlyLiked: true), 0, skip + PageSize, cancellationToken)
                    : [];
            var listed = liked.ToHashSet();
            return [.. liked.Concat(matches.Descending().Where(id => !listed.Contains(id))).Skip(skip).Take(PageSize)];
        }
    }

    /// <param name="findIds">Returns the IDs of a page, given the number of products before it.</param>
    private static async Task<Catalogue> ReadPageAsync(
        MainDbContext db,
        CatalogueQuery query,
        int total,
        Func<int, Task<List<int>>> findIds,
        CancellationToken cancellationToken
    )
    {
        var current = query with { Page = Math.Clamp(query.Page, 1, CountPages(total)) };
        return new Catalogue(current, total, await Item.ReadAsync(db, await findIds((current.Page - 1) * PageSize), cancellationToken));
    }

    private static int CountPages(int total) => Math.Max(1, (total + PageSize - 1) / PageSize);
}
