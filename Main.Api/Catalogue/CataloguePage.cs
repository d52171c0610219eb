namespace Main.Api.Catalogue;

internal sealed record CataloguePage(CatalogueQuery Query, int Total, IReadOnlyList<Item> Items)
{
    internal const int PageSize = 24;
    internal const int PriceListSize = 1000;

    /// <summary>The number of items at the end of the page that have only words similar to those of the search.</summary>
    internal int Similar { get; init; }

    /// <summary>The list of which this is a page; null for a list of likes, which has no filter.</summary>
    internal FilteredList? List { get; init; }

    /// <summary>The IDs of all pages, in their order. They are read on demand.</summary>
    internal IEnumerable<int> Ids { get; init; } = [];

    /// <summary>The number of products that a shared list names, but the shop doesn't show.</summary>
    internal int Missing => Query.Shared is { } shared ? shared.Ids.Count - Total : 0;

    internal int Pages => CountPages(Query, Total);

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

    /// <summary>Returns the products of all pages, or as many of them as an address can have.</summary>
    internal SharedList Share() => new(Ids);

    internal static int CountPages(CatalogueQuery query, int total) => Math.Max(1, (total + query.PageSize - 1) / query.PageSize);
}
