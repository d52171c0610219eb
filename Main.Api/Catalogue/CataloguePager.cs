using Main.Api.Catalogue.Memory;
using ProductPlatform.Database.MemorySearch;
using static Main.Api.Catalogue.CataloguePage;

namespace Main.Api.Catalogue;

/// <summary>Divides the shop's lists and searches into pages.</summary>
internal sealed class CataloguePager(CatalogueReader reader)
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
        if (query.Search.Length > 0)
            return await SearchAsync(state, query, cancellationToken);

        return await ReadPageAsync(catalogue, query, [Select(catalogue, query, matches: null)], cancellationToken);
    }

    /// <summary>Returns a page of these products. They keep their order unless the query has one.</summary>
    internal Task<CataloguePage> ListAsync(
        CatalogueSnapshot catalogue,
        List<Listing> products,
        CatalogueQuery query,
        CancellationToken cancellationToken
    )
    {
        var ids =
            query.Sort == CatalogueQuery.DefaultSort
                ? products.Select(product => product.Id)
                : CatalogueSnapshot.Sort(products, query.Sort.ForPages()).From(0);
        return ReadItemsAsync(catalogue, query, products.Count, ids.Skip(CountSkipped(query, products.Count)), cancellationToken);
    }

    private async Task<CataloguePage> SearchAsync(CatalogueState state, CatalogueQuery query, CancellationToken cancellationToken)
    {
        var catalogue = state.Snapshot;
        var words = new TitleQuery(query.Search);
        using var titles = new TitleSearch(state.Titles, words);
        List<int> described = [.. state.Descriptions.Find(words)];
        var isRanked = query.Sort == CatalogueQuery.DefaultSort;
        var named = isRanked ? Relevance.Group(titles, words, catalogue) : [titles.FindExact()];
        List<Selection> exact = [.. named.Select(matches => Select(catalogue, query, matches))];
        var hasFewTitles = exact.Sum(group => group.Count) <= MaxFewResults;
        if (described.Count > 0 && isRanked)
            exact.Add(Select(catalogue, query, TitleMatches.From(described.Where(id => !named.Exists(matches => matches.Contains(id))))));
        else if (described.Count > 0)
            exact = [Select(catalogue, query, named[0].Union(described))];

        return hasFewTitles
            ? await ReadWithSimilarAsync(catalogue, query, exact, Select(catalogue, query, titles.FindSimilar()), cancellationToken)
            : await ReadPageAsync(catalogue, query, exact, cancellationToken);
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

    private static Selection Select(CatalogueSnapshot catalogue, CatalogueQuery query, TitleMatches? matches) =>
        catalogue.Select(query.Sort.ForPages(), query.Category, matches);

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
            ids.AddRange(group.From(skip).Take(Math.Min(PageSize - ids.Count, group.Count - skip)));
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
            await reader.ReadAsync(catalogue.Find(ids.Take(PageSize)), cancellationToken)
        );

    /// <summary>A number beyond the last page selects the last one.</summary>
    private static int FindPage(CatalogueQuery query, int total) => Math.Clamp(query.Page, 1, CountPages(total));

    private static int CountSkipped(CatalogueQuery query, int total) => (FindPage(query, total) - 1) * PageSize;
}
