namespace ProductPlatform.Search;

/// <summary>Finds the titles that contain a text. Pairs of letters limit the number of words that must be compared.</summary>
internal sealed class WordIndex
{
    /// <summary>With more titles, a set needs less memory than a list, because it has one bit for each title.</summary>
    private const int BitsPerListedTitle = 32;

    private readonly int _titles;
    private readonly WordTable _words;
    private readonly Dictionary<(char First, char Second), int> _pairs = [];
    private readonly ILookup<char, int> _pairsByFirstLetter;

    /// <summary>The pairs whose second letter begins a word, by that letter.</summary>
    private readonly ILookup<char, int> _startingPairs;
    private readonly IntLists _wordsWithPair;
    private readonly IntLists _titlesWithWord;
    private readonly Dictionary<int, RowSet> _titlesWithFrequentWord = [];
    private readonly Dictionary<char, RowSet> _titlesWithFrequentLetter = [];

    /// <param name="uses">The words of each title.</param>
    /// <param name="titles">The number of titles.</param>
    internal WordIndex(WordTable words, IEnumerable<(int Word, int Title)> uses, int titles)
    {
        _words = words;
        _titles = titles;
        foreach (var (pair, _) in words.Pairs())
            _pairs.TryAdd(pair, _pairs.Count);
        _pairsByFirstLetter = _pairs.ToLookup(pair => pair.Key.First, pair => pair.Value);
        _startingPairs = _pairs
            .Where(pair => WordParts.IsStart(pair.Key.First, pair.Key.Second))
            .ToLookup(pair => pair.Key.Second, pair => pair.Value);
        _wordsWithPair = new IntLists(_pairs.Count, words.Pairs().Select(entry => (_pairs[entry.Pair], entry.Word)));

        var counts = new int[words.Count];
        foreach (var (word, _) in uses)
            counts[word]++;
        _titlesWithWord = new IntLists(words.Count, uses.Where(use => !IsFrequent(counts[use.Word])));
        foreach (var (word, title) in uses.Where(use => IsFrequent(counts[use.Word])))
            GetSet(_titlesWithFrequentWord, word).Add(title);

        foreach (var letter in _pairsByFirstLetter.Select(pairs => pairs.Key).Where(letter => letter != ' '))
        {
            using var found = FindLetter(letter);
            if (IsFrequent(found.Count))
                _titlesWithFrequentLetter[letter] = found.Copy();
        }
    }

    /// <summary>Returns the titles whose key contains this <see cref="SearchKey"/>.</summary>
    /// <param name="atStart">Whether a word must begin with it.</param>
    internal RowSet Find(string key, bool atStart = false)
    {
        if (key.Length == 1)
            return atStart ? FindPairs(_startingPairs[key[0]]) : FindLetter(key[0]);
        if (key.Contains(' ', StringComparison.Ordinal))
            return FindPhrase(key.Split(' '), atStart);

        RowSet found = new(_titles);
        foreach (var word in FindCandidates(key))
        {
            if (Contains(word, key, atStart))
                AddTitles(word, found);
        }

        return found;
    }

    /// <summary>Returns both results of <see cref="Find"/> for a key without spaces, and compares its candidates only once.</summary>
    internal (RowSet Anywhere, RowSet AtStart) FindBoth(string key)
    {
        if (key.Length == 1)
            return (Find(key), Find(key, atStart: true));

        RowSet anywhere = new(_titles);
        RowSet atStart = new(_titles);
        foreach (var word in FindCandidates(key))
        {
            if (Contains(word, key, atStart: false))
                AddTitles(word, Contains(word, key, atStart: true) ? atStart : anywhere);
        }

        anywhere.UnionWith(atStart);
        return (anywhere, atStart);
    }

    /// <summary>Returns the number of words that <see cref="Find"/> compares at most.</summary>
    internal int CountCandidates(string key)
    {
        var parts = key.Contains(' ', StringComparison.Ordinal) ? GetPhraseParts(key.Split(' ')) : [key];
        var counts = Array.ConvertAll(parts, part => FindCandidates(part).Length);
        return counts.Contains(0) ? 0 : counts.Sum();
    }

    internal void AddTitles(int word, RowSet found)
    {
        var titles = _titlesWithWord[word];
        if (titles.IsEmpty)
            found.UnionWith(_titlesWithFrequentWord[word]);
        foreach (var title in titles)
            found.Add(title);
    }

    private RowSet FindLetter(char letter) =>
        _titlesWithFrequentLetter.TryGetValue(letter, out var known) ? known.Copy() : FindPairs(_pairsByFirstLetter[letter]);

    private RowSet FindPairs(IEnumerable<int> pairs)
    {
        RowSet found = new(_titles);
        foreach (var pair in pairs)
        {
            foreach (var word in _wordsWithPair[pair])
                AddTitles(word, found);
        }

        return found;
    }

    /// <summary>A phrase is the end of a word, whole words, and the beginning of a word, at consecutive positions.</summary>
    private static string[] GetPhraseParts(string[] words) =>
        [$"{words[0]} ", .. words[1..^1].Select(word => $" {word} "), $" {words[^1]}"];

    private RowSet FindPhrase(string[] words, bool atStart)
    {
        var parts = GetPhraseParts(words);

        // The titles that have all parts so far, by the position at which the phrase starts.
        Dictionary<int, RowSet>? starts = null;
        foreach (var (offset, part) in parts.Index().OrderBy(part => FindCandidates(part.Item).Length).TakeWhile(_ => starts?.Count != 0))
        {
            var next = FindPhrasePart(part, offset, atStart && offset == 0, starts);
            foreach (var (start, titles) in starts ?? [])
            {
                next.GetValueOrDefault(start)?.IntersectWith(titles);
                titles.Dispose();
            }

            starts = next;
        }

        RowSet found = new(_titles);
        foreach (var titles in starts!.Values)
        {
            found.UnionWith(titles);
            titles.Dispose();
        }

        return found;
    }

    /// <summary>Returns the titles with one part of a phrase, by the position at which the phrase would start.</summary>
    /// <param name="starts">Has the positions that are still possible; null for all.</param>
    private Dictionary<int, RowSet> FindPhrasePart(string part, int offset, bool atStart, Dictionary<int, RowSet>? starts)
    {
        Dictionary<int, RowSet> found = [];
        var start = -1;
        var isPossible = false;
        RowSet? titles = null;
        foreach (var word in FindCandidates(part))
        {
            // Article numbers make long runs of words at one position, which is then looked up once.
            if (_words.GetPosition(word) - offset != start)
            {
                start = _words.GetPosition(word) - offset;
                isPossible = start >= 0 && starts?.ContainsKey(start) != false;
                titles = null;
            }

            if (isPossible && Contains(word, part, atStart))
                AddTitles(word, titles ??= GetSet(found, start));
        }

        return found;
    }

    /// <summary>Returns the words with that pair of the text which the fewest words contain.</summary>
    private ReadOnlySpan<int> FindCandidates(string text)
    {
        ReadOnlySpan<int> rarest = [];
        for (var i = 1; i < text.Length; i++)
        {
            if (!_pairs.TryGetValue((text[i - 1], text[i]), out var number))
                return [];
            if (rarest.IsEmpty || _wordsWithPair[number].Length < rarest.Length)
                rarest = _wordsWithPair[number];
        }

        return rarest;
    }

    /// <summary>Whether a candidate contains the text. The candidates of a single pair do.</summary>
    private bool Contains(int candidate, string text, bool atStart) =>
        atStart ? WordParts.HasAtStart(_words[candidate], text) : text.Length == 2 || _words[candidate].IndexOf(text) >= 0;

    private bool IsFrequent(int titles) => titles > _titles / BitsPerListedTitle;

    private RowSet GetSet(Dictionary<int, RowSet> sets, int key)
    {
        if (!sets.TryGetValue(key, out var set))
        {
            set = new RowSet(_titles);
            sets.Add(key, set);
        }

        return set;
    }
}
