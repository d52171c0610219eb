using System.Numerics;

namespace ProductPlatform.Search;

/// <summary>Limits the work for the typing errors of one search. The unit is about one comparison of two letters.</summary>
internal sealed class SearchBudget
{
    private int _remaining = 2_000_000;

    internal bool TrySpend(int cost)
    {
        _remaining = Math.Max(0, _remaining - cost);
        return _remaining > 0;
    }
}

/// <summary>Looks up a <see cref="LooseWord"/> among the different words of the titles. When the budget ends, it finds fewer titles.</summary>
internal sealed class SimilarWords
{
    private const int MinLookupCost = 10_000;

    private readonly WordTable _words;
    private readonly WordIndex _index;

    /// <summary>The words with enough letters for typing errors, which excludes numbers.</summary>
    private readonly List<(int Word, uint Characters)> _withLetters = [];
    private readonly List<(int Word, uint Characters)> _withPunctuation = [];

    internal SimilarWords(WordTable words, WordIndex index)
    {
        _words = words;
        _index = index;
        for (var word = 0; word < words.Count; word++)
        {
            var (letters, count) = Collect(words[word], Scripts.IsLetter);
            if (count >= TypingErrors.ShortLength)
                _withLetters.Add((word, letters));
            if (Collect(words[word], char.IsPunctuation).Count > 0)
                _withPunctuation.Add((word, Collect(words[word], char.IsLetterOrDigit).Characters));
        }
    }

    /// <summary>Returns the titles that contain this term or a similar word.</summary>
    internal RowSet Find(SearchTerm term, SearchBudget budget)
    {
        var found = _index.Find(term.Key);
        var loose = term.Loose;
        foreach (var spelling in loose.Spellings.Where(spelling => spelling != term.Key))
            AddTitlesWithAll([spelling], found, budget);
        if (loose.IndependentParts.Count > 0)
            AddTitlesWithAll(loose.IndependentParts, found, budget);

        var wanted = Collect(loose.Joined, char.IsLetterOrDigit).Characters;
        var costPerLetter = loose.MaxErrors > 0 ? loose.Joined.Length : 1;
        foreach (var (word, characters) in loose.MaxErrors > 0 ? _withLetters : _withPunctuation)
        {
            // Each character that a word lacks is at least one error.
            var isPossible = BitOperations.PopCount(wanted & ~characters) <= loose.MaxErrors;
            if (!budget.TrySpend(isPossible ? costPerLetter * _words[word].Length : 1))
                break;
            if (isPossible && loose.IsIn(_words[word]))
                _index.AddTitles(word, found);
        }

        return found;
    }

    private void AddTitlesWithAll(List<string> keys, RowSet found, SearchBudget budget)
    {
        if (!budget.TrySpend(keys.Sum(key => Math.Max(MinLookupCost, _index.CountCandidates(key)))))
            return;

        using var titles = _index.Find(keys[0]);
        foreach (var key in keys.Skip(1))
        {
            using var further = _index.Find(key);
            titles.IntersectWith(further);
        }

        found.UnionWith(titles);
    }

    /// <returns>A bit for each character of a kind, which several characters share, and the number of these characters.</returns>
    private static (uint Characters, int Count) Collect(ReadOnlySpan<char> word, Func<char, bool> isOfKind)
    {
        var characters = 0u;
        var count = 0;
        foreach (var character in word)
        {
            if (isOfKind(character))
            {
                characters |= 1u << character;
                count++;
            }
        }

        return (characters, count);
    }
}
