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
        TitleIndex<MainDbContext> titles,
        CatalogueQuery query,
        CancellationToken cancellationToken
    )
    {
        var matches = await titles.FindAsync(db, query.Search, cancellationToken);
        var products = Matching(db, query);
        if (matches?.Ids is { } ids)
            products = products.Where(product => ids.Contains(product.Id));
        var total =
            matches is { Ids: null } ? matches.Count
            : query.Search.Length == 0 ? await list.CountAsync()
            : await products.CountAsync(cancellationToken);
        var isSimilar = total == 0 && query.Search.Length > 0;
        if (isSimilar)
        {
            var everything = Matching(db, query with { Search = "" });
            var rows = everything.OrderByDescending(product => product.Id).Select(product => new TitleRow(product.Id, product.Title));
            var similar = await SimilarTitles.FindAsync(rows, query.Search, cancellationToken);
            products = everything.Where(product => similar.Contains(product.Id));
            total = similar.Count;
        }

        var current = query with { Page = Math.Clamp(query.Page, 1, CountPages(total)) };
        var shown = query.Sort == Sorting.MostLiked ? MostLikedIds(products, current.Page) : NewestIds(products, current.Page);
        return new Catalogue(current, total, await Item.ReadAsync(db, await shown.ToListAsync(cancellationToken), cancellationToken))
        {
            IsSimilar = isSimilar && total > 0,
        };
    }

    /// <summary>Reads a page of the products with these IDs, in their order.</summary>
    internal static async Task<Catalogue> ReadAsync(
        MainDbContext db,
        List<int> ids,
        CatalogueQuery query,
        CancellationToken cancellationToken
    )
    {
        var current = query with { Page = Math.Clamp(query.Page, 1, CountPages(ids.Count)) };
        var shown = ids.Skip((current.Page - 1) * PageSize).Take(PageSize).ToList();
        return new Catalogue(current, ids.Count, await Item.ReadAsync(db, shown, cancellationToken));
    }

    internal static IQueryable<Product> Matching(MainDbContext db, CatalogueQuery query) =>
        db
            .Products.AsNoTracking()
            .Where(product => product.DeletedAt == null)
            .Search(query.Search, word => product => product.Title.Contains(word));

    /// <summary>Returns the IDs of the newest products. The query uses only the index on deletions, so later pages read no rows.</summary>
    internal static IQueryable<int> NewestIds(IQueryable<Product> products, int page) =>
        PageOfIds(products.OrderByDescending(product => product.Id), page);

    /// <summary>Returns the IDs of the most liked products, the newest first among equals. The query uses only the index on the totals.</summary>
    internal static IQueryable<int> MostLikedIds(IQueryable<Product> products, int page) =>
        PageOfIds(products.OrderByDescending(product => product.Likes).ThenByDescending(product => product.Id), page);

    private static IQueryable<int> PageOfIds(IOrderedQueryable<Product> products, int page) =>
        products.Select(product => product.Id).Skip((page - 1) * PageSize).Take(PageSize);

    private static int CountPages(int total) => Math.Max(1, (total + PageSize - 1) / PageSize);
}
