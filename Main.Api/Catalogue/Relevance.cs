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

        // The index doesn't tell a title from a category or an attribute, so the titles are read. That is affordable only for few matches.
        var helped = atWordStarts.AreFew ? FindHelped(catalogue.Find(atWordStarts.Ascending()), words) : [];
        if (helped.Count == 0)
            return [atWordStarts, insideWords];

        var byTitle = atWordStarts.Ascending().Except(helped.Select(product => product.Id));
        var others = helped.GroupBy(product => product.WordsInTitle, product => product.Id).OrderByDescending(group => group.Key);
        return [TitleMatches.From(byTitle), .. others.Select(TitleMatches.From), insideWords];
    }

    /// <summary>For "teak table 1960s", a teak table comes before a daybed whose description mentions one.</summary>
    /// <param name="named">The products that match without their descriptions. They are left out.</param>
    internal static IEnumerable<TitleMatches> GroupDescribed(DescriptionList descriptions, TitleQuery words, List<TitleMatches> named) =>
        descriptions.FindRanked(words).Select(ids => TitleMatches.From(ids.Where(id => !named.Exists(matches => matches.Contains(id)))));

    /// <summary>Returns the products that match only with the help of their category or their attributes.</summary>
    private static List<(int Id, int WordsInTitle)> FindHelped(IEnumerable<Listing> products, TitleQuery words)
    {
        Dictionary<string, bool> known = [];
        return
        [
            .. from product in products
            where product.Content is not null
            where (product.Category is { } category && HasWord(category)) || product.Attributes.Any(value => HasWord(value.Text))
            let title = PackedContent.ReadTitle(product.Content!)
            where !words.MatchesTitle(title)
            select (product.Id, words.CountInTitle(title)),
        ];

        bool HasWord(string text) => known.TryGetValue(text, out var hasWord) ? hasWord : known[text] = words.OccursIn(text);
    }
}
