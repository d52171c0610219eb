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
        var identity = (await shop.GetAsync(version)).Identity;
        var order = query.Sort.ForPages(identity);
        if (query.Search.Length == 0)
        {
            var whole = new FilteredList(catalogue, identity, query.Filter, query.Category);
            return await ReadPageAsync(catalogue, query, [whole.Select(order)], cancellationToken) with { List = whole };
        }

        var (exact, similar) = Search(state, query, order);
        var list = new FilteredList(catalogue, identity, query.Filter, query.Category, similar is null ? exact : [.. exact, similar]);
        var groups = exact.ConvertAll(matches => list.Select(order, matches));
        var page = similar is null
            ? await ReadPageAsync(catalogue, query, groups, cancellationToken)
            : await ReadWithSimilarAsync(catalogue, query, groups, list.Select(order, similar), cancellationToken);
        return page with { List = list };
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

    /// <summary>The result doesn't depend on the filter, so that the count of a value is the length of the list that it leads to.</summary>
    /// <returns>The groups of exact matches, which follow each other, and the similar products to add, if any.</returns>
    private static (List<TitleMatches> Exact, TitleMatches? Similar) Search(CatalogueState state, CatalogueQuery query, Sorting order)
    {
        var words = new TitleQuery(query.Search);
        using var titles = new TitleSearch(state.Titles, words);
        var isRanked = query.Sort == CatalogueQuery.DefaultSort;
        var named = isRanked ? Relevance.Group(titles, words, state.Snapshot) : [titles.FindExact()];
        List<TitleMatches> exact = isRanked
            ? [.. named, .. Relevance.GroupDescribed(state.Descriptions, words, named)]
            : [named[0].Union(state.Descriptions.Find(words))];
        if (query.IsPriceList || named.Sum(CountInCategory) > MaxFewResults)
            return (exact, null);

        var found = exact.Sum(CountInCategory);
        if (found == 0)
            return (exact, titles.FindSimilar().Union(state.Descriptions.FindSimilar(words)));

        // Beside exact matches, similar products only end the first page.
        var others = Select(titles.FindSimilar()).From(0).Where(id => !exact.Exists(matches => matches.Contains(id)));
        return (exact, TitleMatches.From(others.Take(Math.Max(PageSize - found, PlacesForSimilar))));

        int CountInCategory(TitleMatches matches) => query.Category is null ? matches.Count : Select(matches).Count;

        Selection Select(TitleMatches matches) => state.Snapshot.Select(order, query.Category, matches);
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

        List<int> added = [.. similar.From(0)];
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
