using Main.Api.Catalogue.Memory;
using ProductPlatform.Catalogue;
using ProductPlatform.Search;
using static Main.Api.Catalogue.CataloguePage;

namespace Main.Api.Catalogue;

/// <summary>The sorted products of a search, a category and a filter. The shop's pages and the storefront API both list these.</summary>
/// <param name="Exact">The groups of matches, which follow each other.</param>
/// <param name="Similar">The products that have only words similar to those of the search; null if none were looked for.</param>
internal sealed record FoundProducts(FilteredList List, List<Selection> Exact, Selection? Similar)
{
    /// <summary>The default order of the pages. With a search, it is "Best match".</summary>
    internal const Sorting BestFirst = Sorting.SoldOutLast;

    /// <summary>A search that finds at most this many titles also shows similar ones. Matches in descriptions don't count.</summary>
    private const int MaxFewResults = 5;

    /// <summary>The places of the first page that matches in descriptions leave to similar titles.</summary>
    private const int PlacesForSimilar = PageSize / 2;

    /// <summary>All groups, with the similar products as the last one.</summary>
    internal List<Selection> Groups => Similar is null ? Exact : [.. Exact, Similar];

    internal static FoundProducts Find(CatalogueState state, ShopIdentity shop, CatalogueQuery query, Sorting order)
    {
        if (query.Search.Length == 0)
        {
            var whole = new FilteredList(state.Snapshot, shop, query.Filter, query.Category) { Since = query.Since };
            return new FoundProducts(whole, [whole.Select(order)], Similar: null);
        }

        var (exact, similar) = Search(state, query, isRanked: order == BestFirst);
        var list = new FilteredList(state.Snapshot, shop, query.Filter, query.Category, similar is null ? exact : [.. exact, similar])
        {
            Since = query.Since,
        };
        return new FoundProducts(
            list,
            exact.ConvertAll(matches => list.Select(order, matches)),
            similar is null ? null : list.Select(order, similar)
        );
    }

    /// <summary>
    /// The products depend on neither the filter nor the order, so that the count of a value is the length of the list that it leads to.
    /// </summary>
    private static (List<TitleMatches> Exact, TitleMatches? Similar) Search(CatalogueState state, CatalogueQuery query, bool isRanked)
    {
        var words = new TitleQuery(query.Search);
        using var titles = new TitleSearch(state.Titles, words);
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

        Selection Select(TitleMatches matches) => state.Snapshot.Select(BestFirst, query.Category, matches);
    }
}
