using System.IO.Hashing;
using System.Runtime.InteropServices;

namespace ProductPlatform.Search;

/// <param name="Title">Null if the product doesn't belong to the list any more.</param>
public sealed record TitleRow(int Id, string? Title);

/// <summary>
/// The titles of all products, stored as different words and the products with each word. The object is immutable. Titles that changed later
/// are stored separately and compared one by one.
/// </summary>
public sealed class TitleList
{
    private const int MaxChanged = 500;

    /// <summary>Sorted. The index and the set refer to a product by its row in this list.</summary>
    private readonly List<int> _ids;

    /// <summary>Recognizes the indexed title of each row. Most changes of a product, such as a sale, keep it.</summary>
    private readonly List<ulong> _hashes;
    private readonly WordIndex _words;
    private readonly SimilarWords _similar;
    private readonly RowSet _unchanged;

    /// <summary>The keys of the changed titles by product ID.</summary>
    private readonly Dictionary<int, string> _changed;

    private TitleList(
        List<int> ids,
        List<ulong> hashes,
        WordIndex words,
        SimilarWords similar,
        RowSet unchanged,
        Dictionary<int, string> changed
    )
    {
        _ids = ids;
        _hashes = hashes;
        _words = words;
        _similar = similar;
        _unchanged = unchanged;
        _changed = changed;
        Count = unchanged.Count + changed.Count;
    }

    public int Count { get; }

    /// <summary>Whether so many titles have changed that all should be read again. Each change slows down every search.</summary>
    public bool IsFragmented => Math.Max(_changed.Count, _ids.Count - _unchanged.Count) > MaxChanged;

    /// <param name="titles">Titles that are sorted by ID, in either direction.</param>
    public static async Task<TitleList> ReadAsync(IAsyncEnumerable<TitleRow> titles)
    {
        List<int> ids = [];
        List<ulong> hashes = [];
        WordTable words = new();
        var numbers = new HashSet<int>(words).GetAlternateLookup<PlacedWord>();
        WordUses uses = new();
        await foreach (var title in titles)
        {
            var key = SearchKey.FromTitle(title.Title!).AsSpan();
            var position = 0;
            foreach (var range in key.Split(' '))
            {
                var word = new PlacedWord(key[range], position++);
                if (!numbers.TryGetValue(word, out var number))
                {
                    number = words.Count;
                    numbers.Add(word);
                }

                uses.Add(number);
            }

            uses.EndTitle();
            ids.Add(title.Id);
            hashes.Add(Hash(title.Title!));
        }

        if (ids is [var first, .., var last] && first > last)
        {
            ids.Reverse();
            hashes.Reverse();
            uses.Reverse();
        }

        RowSet unchanged = new(ids.Count);
        for (var row = 0; row < ids.Count; row++)
            unchanged.Add(row);
        var index = new WordIndex(words, uses, ids.Count);
        return new TitleList(ids, hashes, index, new SimilarWords(words, index), unchanged, []);
    }

    public TitleList Apply(IReadOnlyCollection<TitleRow> titles)
    {
        if (titles.Count == 0)
            return this;

        var unchanged = _unchanged.Copy();
        Dictionary<int, string> changed = new(_changed);
        foreach (var (id, title) in titles)
        {
            var row = _ids.BinarySearch(id);
            if (row >= 0 && title is not null && unchanged.Contains(row) && _hashes[row] == Hash(title))
                continue;

            if (title is null)
                changed.Remove(id);
            else
                changed[id] = SearchKey.FromTitle(title);
            if (row >= 0)
                unchanged.Remove(row);
        }

        return new TitleList(_ids, _hashes, _words, _similar, unchanged, changed);
    }

    public TitleMatches Find(TitleQuery query) => Collect(Narrow(_unchanged, query.Terms, FindRows), query.Matches);

    /// <summary>Returns the rows that have all terms that can't vary. They cost no budget, and often leave no title for the others.</summary>
    internal RowSet FindCandidates(TitleQuery query) => Narrow(_unchanged, query.Terms.Where(term => !term.CanVary), FindRows);

    /// <param name="candidates">The result of <see cref="FindCandidates"/>.</param>
    internal TitleMatches FindExact(TitleQuery query, RowSet candidates) =>
        Collect(Narrow(candidates, query.Terms.Where(term => term.CanVary), FindRows), query.Matches);

    /// <param name="candidates">The result of <see cref="FindCandidates"/>.</param>
    internal (TitleMatches AtWordStarts, TitleMatches InsideWords) FindRanked(TitleQuery query, RowSet candidates)
    {
        var others = candidates.Copy();
        using var possibleStarts = candidates.Copy();
        foreach (var term in query.Terms.Where(term => term.CanVary).TakeWhile(_ => !others.IsEmpty))
        {
            var (anywhere, atStart) = _words.FindBoth(term.Key);
            others.IntersectWith(anywhere);
            possibleStarts.IntersectWith(atStart);
            anywhere.Dispose();
            atStart.Dispose();
        }

        var starts = Narrow(possibleStarts, query.Terms.Where(term => !term.CanVary), term => _words.Find(term.Key, atStart: true));
        others.ExceptWith(starts);
        return (
            Collect(starts, (_, title) => query.MatchesWordStarts(title)),
            Collect(others, (id, title) => query.Matches(id, title) && !query.MatchesWordStarts(title))
        );
    }

    /// <param name="candidates">The result of <see cref="FindCandidates"/>.</param>
    internal TitleMatches FindSimilar(TitleQuery query, RowSet candidates)
    {
        var exact = query.Terms.FindAll(term => !term.CanVary);
        var varying = query.Terms.Where(term => term.CanVary && !term.Loose.IsNegligible);
        if (exact.Count == 0 && !varying.Any())
            return FindExact(query, candidates);

        var budget = new SearchBudget();
        return Collect(Narrow(candidates, varying, term => _similar.Find(term, budget)), (id, title) =>
            exact.TrueForAll(term => term.Matches(id, title))
            && varying.All(term => budget.TrySpend(title.Length * term.Key.Length) && term.Loose.Matches(title))
        );
    }

    private RowSet FindRows(SearchTerm term) => _words.Find(term.Key);

    /// <summary>Returns a new set with those of the rows that have all terms.</summary>
    private RowSet Narrow(RowSet all, IEnumerable<SearchTerm> terms, Func<SearchTerm, RowSet> findRows)
    {
        var rows = all.Copy();
        foreach (var term in terms.TakeWhile(_ => !rows.IsEmpty))
        {
            using var found = findRows(term);
            if (term.Id is { } id && _ids.BinarySearch(id) is >= 0 and var row)
                found.Add(row);
            rows.IntersectWith(found);
        }

        return rows;
    }

    /// <summary>Returns the products of the rows and the changed titles that match. Disposes the set.</summary>
    private TitleMatches Collect(RowSet rows, Func<int, string, bool> matchesChanged)
    {
        using (rows)
        {
            return new(_ids, rows, [.. _changed.Where(title => matchesChanged(title.Key, title.Value)).Select(title => title.Key)]);
        }
    }

    private static ulong Hash(string title) => XxHash3.HashToUInt64(MemoryMarshal.AsBytes(title.AsSpan()));
}
