using Main.Api.Catalogue.Memory;
using ProductPlatform.Search;
using static Main.Api.Catalogue.CataloguePage;

namespace Main.Api.Catalogue;

/// <summary>Divides the shop's lists and searches into pages.</summary>
internal sealed class CataloguePager(CatalogueReader reader, CurrentShop shop, RequestVersion version)
{
    /// <summary>A search that finds at most this many titles also shows similar ones. Matches in descriptions don't count.</summary>
    private const int MaxFewResults = 5;

    /// <summary>The places of the first page that matches in descriptions leave to similar titles.</summary>
    private const int PlacesForSimilar = PageSize / 2;

    internal async Task<CataloguePage> FindAsync(CatalogueState state, CatalogueQuery query, CancellationToken cancellationToken)
    {
        var catalogue = state.Snapshot;
        if (query.Category is { } name)
            query = query with { Category = catalogue.Categories.Find(name).Name };
        var order = await FindOrderAsync(query);
        if (query.Search.Length > 0)
            return await SearchAsync(state, query, order, cancellationToken);

        return await ReadPageAsync(catalogue, query, [catalogue.Select(order, query.Category)], cancellationToken);
    }

    /// <summary>Returns a page of these products. They keep their order unless the query has one.</summary>
    internal async Task<CataloguePage> ListAsync(
        CatalogueSnapshot catalogue,
        List<Listing> products,
        CatalogueQuery query,
        CancellationToken cancellationToken
    )
    {
        var ids =
            query.Sort == CatalogueQuery.DefaultSort
                ? products.Select(product => product.Id)
                : CatalogueSnapshot.Sort(products, await FindOrderAsync(query)).From(0);
        return await ReadItemsAsync(catalogue, query, products.Count, ids.Skip(CountSkipped(query, products.Count)), cancellationToken);
    }

    private async Task<CataloguePage> SearchAsync(
        CatalogueState state,
        CatalogueQuery query,
        Sorting order,
        CancellationToken cancellationToken
    )
    {
        var catalogue = state.Snapshot;
        var words = new TitleQuery(query.Search);
        using var titles = new TitleSearch(state.Titles, words);
        var isRanked = query.Sort == CatalogueQuery.DefaultSort;
        var named = isRanked ? Relevance.Group(titles, words, catalogue) : [titles.FindExact()];
        List<Selection> exact = [.. named.Select(matches => catalogue.Select(order, query.Category, matches))];
        var hasFewTitles = exact.Sum(group => group.Count) <= MaxFewResults;
        if (isRanked)
        {
            var groups = Relevance.GroupDescribed(state.Descriptions, words, named);
            exact.AddRange(groups.Select(matches => catalogue.Select(order, query.Category, matches)));
        }
        else if (state.Descriptions.Find(words).ToList() is { Count: > 0 } described)
        {
            exact = [catalogue.Select(order, query.Category, named[0].Union(described))];
        }

        if (!hasFewTitles || query.IsPriceList)
            return await ReadPageAsync(catalogue, query, exact, cancellationToken);

        var similar = titles.FindSimilar();
        if (exact.TrueForAll(group => group.Count == 0))
            similar = similar.Union(state.Descriptions.FindSimilar(words));
        return await ReadWithSimilarAsync(catalogue, query, exact, catalogue.Select(order, query.Category, similar), cancellationToken);
    }

    private async Task<CataloguePage> ReadWithSimilarAsync(
        CatalogueSnapshot catalogue,
        CatalogueQuery query,
        List<Selection> exact,
        Selection similar,
        CancellationToken cancellationToken
    )
    {
        List<int> found = [.. exact.SelectMany(group => group.From(0))];
        if (found.Count == 0)
        {
            var all = await ReadPageAsync(catalogue, query, [similar], cancellationToken);
            return all with { Similar = all.Items.Count };
        }

        // Beside exact matches, similar products only end the first page.
        List<int> added = [.. similar.From(0).Except(found).Take(Math.Max(PageSize - found.Count, PlacesForSimilar))];
        found.InsertRange(Math.Min(found.Count, PageSize - added.Count), added);
        var page = await ReadItemsAsync(catalogue, query, found.Count, found.Skip(CountSkipped(query, found.Count)), cancellationToken);
        return page with { Similar = page.Items.Count(item => added.Contains(item.Id)) };
    }

    private async ValueTask<Sorting> FindOrderAsync(CatalogueQuery query) => query.Sort.ForPages((await shop.GetAsync(version)).Identity);

    /// <param name="groups">The parts of the list, which follow each other.</param>
    private Task<CataloguePage> ReadPageAsync(
        CatalogueSnapshot catalogue,
        CatalogueQuery query,
        List<Selection> groups,
        CancellationToken cancellationToken
    )
    {
        var total = groups.Sum(group => group.Count);
        var skip = CountSkipped(query, total);
        List<int> ids = [];
        foreach (var group in groups)
        {
            // A search that has found all its matches needn't read the rest of the list.
            ids.AddRange(group.From(skip).Take(Math.Min(query.PageSize - ids.Count, group.Count - skip)));
            skip = Math.Max(0, skip - group.Count);
        }

        return ReadItemsAsync(catalogue, query, total, ids, cancellationToken);
    }

    /// <param name="ids">The IDs of the list from the start of the page.</param>
    private async Task<CataloguePage> ReadItemsAsync(
        CatalogueSnapshot catalogue,
        CatalogueQuery query,
        int total,
        IEnumerable<int> ids,
        CancellationToken cancellationToken
    ) =>
        new(
            query with
            {
                Page = FindPage(query, total),
            },
            total,
            await reader.ReadAsync(catalogue.Find(ids.Take(query.PageSize)), cancellationToken)
        );

    /// <summary>A number beyond the last page selects the last one.</summary>
    private static int FindPage(CatalogueQuery query, int total) => Math.Clamp(query.Page, 1, CountPages(query, total));

    private static int CountSkipped(CatalogueQuery query, int total) => (FindPage(query, total) - 1) * query.PageSize;
}
