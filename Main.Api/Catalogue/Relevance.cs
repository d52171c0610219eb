using Main.Api.Catalogue.Memory;
using ProductPlatform.Search;

namespace Main.Api.Catalogue;

/// <summary>Divides the products that a search finds into the groups of the order "Best match".</summary>
internal static class Relevance
{
    /// <summary>For "ring", the rings come first, then the other products in "Rings &amp; Chains", and then the earrings.</summary>
    internal static List<TitleMatches> Group(TitleSearch titles, TitleQuery words, CatalogueSnapshot catalogue)
    {
        var (atWordStarts, insideWords) = titles.FindRanked();

        // The index doesn't tell a title from a category, so the titles are read. That is affordable only for few matches.
        var byCategory = atWordStarts.AreFew ? FindByCategoryOnly(catalogue.Find(atWordStarts.Ascending()), words) : [];
        return byCategory.Count == 0
            ? [atWordStarts, insideWords]
            : [TitleMatches.From(atWordStarts.Ascending().Except(byCategory)), TitleMatches.From(byCategory), insideWords];
    }

    /// <summary>For "teak table 1960s", a teak table comes before a daybed whose description mentions one.</summary>
    /// <param name="named">The products that match without their descriptions. They are left out.</param>
    internal static IEnumerable<TitleMatches> GroupDescribed(DescriptionList descriptions, TitleQuery words, List<TitleMatches> named) =>
        descriptions.FindRanked(words).Select(ids => TitleMatches.From(ids.Where(id => !named.Exists(matches => matches.Contains(id)))));

    private static List<int> FindByCategoryOnly(IEnumerable<Listing> products, TitleQuery words) =>
        [
            .. from product in products
            where product is { Category: not null, Content: not null }
            group product by product.Category into category
            where words.OccursIn(category.Key)
            from product in category
            where !words.MatchesTitle(PackedContent.ReadTitle(product.Content!))
            select product.Id,
        ];
}
