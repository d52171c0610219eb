namespace ProductPlatform.Search;

/// <summary>A search for exact and similar titles. The terms that can't vary are looked up once for both.</summary>
public sealed class TitleSearch : IDisposable
{
    private readonly TitleList _titles;
    private readonly TitleQuery _query;
    private readonly RowSet _candidates;

    public TitleSearch(TitleList titles, TitleQuery query)
    {
        _titles = titles;
        _query = query;
        _candidates = titles.FindCandidates(query);
    }

    public TitleMatches FindExact() => _titles.FindExact(_query, _candidates);

    /// <summary>Divides the results of <see cref="FindExact"/> into the titles in which each term begins a word, and the others.</summary>
    /// <remarks>For a query that finds no products by their IDs.</remarks>
    public (TitleMatches AtWordStarts, TitleMatches InsideWords) FindRanked() => _titles.FindRanked(_query, _candidates);

    /// <summary>Finds the products that match if the words of the search may have typing errors or other punctuation.</summary>
    public TitleMatches FindSimilar()
    {
        if (_query.AllowShortErrors(word => _titles.Find(word).Count == 0) is not { } looser)
            return _titles.FindSimilar(_query, _candidates);

        using var candidates = _titles.FindCandidates(looser);
        return _titles.FindSimilar(looser, candidates);
    }

    public void Dispose() => _candidates.Dispose();
}
