namespace ProductPlatform.Search;

/// <summary>A word or phrase of a search.</summary>
/// <param name="Key">Its <see cref="SearchKey"/>. An empty one matches no title, or an invisible character would select all products.</param>
/// <param name="Id">The product that matches whatever its title is.</param>
internal sealed record SearchTerm(string Key, int? Id)
{
    /// <summary>Whether a similar title may write this term differently.</summary>
    internal bool CanVary { get; init; } = LooseWord.CanVary(Key);

    internal LooseWord Loose => field ??= new LooseWord(Key);

    internal bool Matches(int id, string titleKey) => id == Id || (Key.Length > 0 && titleKey.Contains(Key, StringComparison.Ordinal));
}

/// <summary>A search for the products that match all words and phrases of a text.</summary>
public sealed class TitleQuery
{
    /// <param name="parseId">Returns the ID of the product that a word also finds, or null.</param>
    public TitleQuery(string text, Func<string, int?>? parseId = null)
    {
        // Long terms come first, because they match the fewest titles. A part of another term excludes no further title.
        var terms = SearchText.ParseSentence(text).Select(term => new SearchTerm(SearchKey.From(term), parseId?.Invoke(term)));
        foreach (var term in terms.OrderByDescending(term => term.Key.Length))
        {
            if (!Terms.Exists(longer => longer.Id is null && longer.Key.Contains(term.Key, StringComparison.Ordinal)))
                Terms.Add(term);
        }
    }

    private TitleQuery(List<SearchTerm> terms) => Terms = terms;

    internal List<SearchTerm> Terms { get; } = [];

    /// <summary>Returns the query in which some of its short words can have a typing error too; null if it has no such word.</summary>
    internal TitleQuery? AllowShortErrors(Func<TitleQuery, bool> findsNothing)
    {
        var unknown = Terms.FindAll(term => !term.CanVary && TypingErrors.CountAllowed(term.Key) > 0 && findsNothing(new([term])));
        return unknown is [] ? null : new(Terms.ConvertAll(term => unknown.Contains(term) ? term with { CanVary = true } : term));
    }

    /// <summary>Whether a text has at least one of the words.</summary>
    public bool OccursIn(string text) => SearchKey.FromTitle(text) is var key && Terms.Exists(term => term.Matches(id: 0, key));

    /// <summary>Whether each of the words begins a word of a title.</summary>
    public bool MatchesTitle(string title) => MatchesWordStarts(SearchKey.FromTitle(title));

    /// <summary>Counts the words that begin a word of a title.</summary>
    public int CountInTitle(string title) => CountIn(SearchKey.FromTitle(title)).AtWordStarts;

    internal bool Matches(int id, string titleKey) => Terms.TrueForAll(term => term.Matches(id, titleKey));

    /// <summary>Counts the terms that a title has, and those of them that begin one of its words.</summary>
    internal (int Anywhere, int AtWordStarts) CountIn(string titleKey) =>
        (Terms.Count(term => term.Matches(id: 0, titleKey)), Terms.Count(term => WordParts.HasAtStart(titleKey, term.Key)));

    internal bool MatchesWordStarts(string titleKey) => Terms.TrueForAll(term => WordParts.HasAtStart(titleKey, term.Key));
}
