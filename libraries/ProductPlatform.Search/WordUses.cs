using System.Collections;

namespace ProductPlatform.Search;

/// <summary>Collects the words of all titles in small blocks. One growing list would leave large arrays to the garbage collector.</summary>
internal sealed class WordUses : IEnumerable<(int Word, int Title)>
{
    private const int BlockSize = 16 * 1024;
    private const int EndOfTitle = -1;

    private readonly List<List<int>> _blocks =
    [
        [],
    ];

    /// <summary>Adds the number of a word to the current title.</summary>
    internal void Add(int word)
    {
        if (_blocks[^1].Count == BlockSize)
            _blocks.Add(new List<int>(BlockSize));
        _blocks[^1].Add(word);
    }

    internal void EndTitle() => Add(EndOfTitle);

    /// <summary>Makes the last title the first one. Call it after its end.</summary>
    internal void Reverse()
    {
        _blocks[^1].RemoveAt(_blocks[^1].Count - 1);
        _blocks.Reverse();
        _blocks.ForEach(block => block.Reverse());
    }

    /// <summary>Returns the words with the numbers of their titles, which start at 0.</summary>
    public IEnumerator<(int Word, int Title)> GetEnumerator()
    {
        var title = 0;
        foreach (var block in _blocks)
        {
            foreach (var word in block)
            {
                if (word == EndOfTitle)
                    title++;
                else
                    yield return (word, title);
            }
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
