using System.Runtime.InteropServices;

namespace ProductPlatform.Search;

/// <summary>A word and the number of words before it in a title.</summary>
internal readonly ref struct PlacedWord(ReadOnlySpan<char> text, int position)
{
    internal ReadOnlySpan<char> Text { get; } = text;

    internal int Position => position;
}

/// <summary>
/// The different words of all titles, with numbers from 0. A word has a number for each position at which it occurs. The words share one
/// list of letters, because a million strings need much more memory. A <see cref="HashSet{T}"/> with this comparer finds a word's number.
/// </summary>
internal sealed class WordTable : IEqualityComparer<int>, IAlternateEqualityComparer<PlacedWord, int>
{
    private readonly List<char> _letters = [' '];
    private readonly List<int> _spaces = [0];
    private readonly List<ushort> _positions = [];

    internal int Count => _positions.Count;

    /// <summary>Returns a word between two spaces, by which a text can ask for its beginning or its end.</summary>
    internal ReadOnlySpan<char> this[int word] => CollectionsMarshal.AsSpan(_letters)[_spaces[word]..(_spaces[word + 1] + 1)];

    internal int GetPosition(int word) => _positions[word];

    /// <summary>Returns each pair of neighboring characters, including the spaces, with the number of its word.</summary>
    internal IEnumerable<((char First, char Second) Pair, int Word)> Pairs()
    {
        for (var word = 0; word < Count; word++)
        {
            for (var i = _spaces[word]; i < _spaces[word + 1]; i++)
                yield return ((_letters[i], _letters[i + 1]), word);
        }
    }

    public int Create(PlacedWord word)
    {
        _letters.AddRange(word.Text);
        _spaces.Add(_letters.Count);
        _letters.Add(' ');
        _positions.Add((ushort)word.Position);
        return Count - 1;
    }

    public bool Equals(int x, int y) => x == y;

    public int GetHashCode(int word) => GetHashCode(new PlacedWord(this[word][1..^1], _positions[word]));

    public bool Equals(PlacedWord placed, int word) => placed.Position == _positions[word] && placed.Text.SequenceEqual(this[word][1..^1]);

    public int GetHashCode(PlacedWord word) => string.GetHashCode(word.Text) + word.Position;
}
