using Main.Api.Catalogue.Memory;
using ProductPlatform.Database.MemorySearch;
using static Main.Api.Catalogue.CataloguePage;

namespace Main.Api.Catalogue;

/// <summary>Divides the shop's lists and searches into pages.</summary>
internal sealed class CataloguePager(CatalogueReader reader)
{
    /// <summary>A search with at most this many results also shows similar products.</summary>
    private const int MaxFewResults = 5;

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
                : CatalogueSnapshot.Sort(products, query.Sort).From(0);
        return ReadItemsAsync(catalogue, query, products.Count, ids.Skip(CountSkipped(query, products.Count)), cancellationToken);
    }

    private async Task<CataloguePage> SearchAsync(CatalogueState state, CatalogueQuery query, CancellationToken cancellationToken)
    {
        var catalogue = state.Snapshot;
        var words = new TitleQuery(query.Search);
        using var titles = new TitleSearch(state.Titles, words);
        var described = state.Descriptions.Find(words);
        var groups = query.Sort == CatalogueQuery.DefaultSort ? GroupByRelevance(titles, described) : [titles.FindExact().Union(described)];
        List<Selection> exact = [.. groups.Select(matches => Select(catalogue, query, matches))];
        var total = exact.Sum(group => group.Count);
        if (total > MaxFewResults)
            return await ReadPageAsync(catalogue, query, exact, cancellationToken);

        var similar = Select(catalogue, query, titles.FindSimilar());
        if (total == 0)
        {
            var page = await ReadPageAsync(catalogue, query, [similar], cancellationToken);
            return page with { Similar = page.Items.Count };
        }

        // Similar products only fill the page of the exact ones.
        List<int> found = [.. exact.SelectMany(group => group.From(0))];
        List<int> ids = [.. found.Union(similar.From(0)).Take(PageSize)];
        var filled = await ReadItemsAsync(catalogue, query, ids.Count, ids, cancellationToken);
        return filled with { Similar = filled.Items.Count(item => !found.Contains(item.Id)) };
    }

    /// <summary>For "ring", the rings come first, then the earrings, and then the products that only mention a ring.</summary>
    private static TitleMatches[] GroupByRelevance(TitleSearch titles, IEnumerable<int> described)
    {
        var (atWordStarts, insideWords) = titles.FindRanked();
        return [atWordStarts, insideWords, atWordStarts.Others(described.Where(id => !insideWords.Contains(id)))];
    }

    private static Selection Select(CatalogueSnapshot catalogue, CatalogueQuery query, TitleMatches? matches) =>
        catalogue.Select(query.Sort == Sorting.Featured ? Sorting.SoldOutLast : query.Sort, query.Category, matches);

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
