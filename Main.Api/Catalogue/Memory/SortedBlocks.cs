using System.Runtime.InteropServices;

namespace Main.Api.Catalogue.Memory;

/// <summary>
/// An immutable sorted set in short arrays. A change copies only the arrays that it affects, so requests read without a lock.
/// <see cref="System.Collections.Immutable.ImmutableSortedSet{T}"/> would need an object of about 50 bytes for each item.
/// </summary>
internal sealed class SortedBlocks<T>
    where T : struct, IComparable<T>
{
    private const int BlockSize = 128;

    internal static readonly SortedBlocks<T> Empty = new([]);

    /// <summary>No block is empty.</summary>
    private readonly T[][] _blocks;

    /// <summary>The index of each block's first item, and then the number of items.</summary>
    private readonly int[] _starts;

    private SortedBlocks(T[][] blocks)
    {
        _blocks = blocks;
        _starts = new int[blocks.Length + 1];
        for (var block = 0; block < blocks.Length; block++)
            _starts[block + 1] = _starts[block] + blocks[block].Length;
    }

    internal int Count => _starts[^1];

    /// <param name="items">Different items, in any order.</param>
    internal static SortedBlocks<T> Create(IEnumerable<T> items) => new(Divide([.. items]));

    /// <summary>Returns the stored item that has the same place as this one.</summary>
    internal T? Find(T item)
    {
        var block = Count == 0 ? [] : _blocks[FindBlock(item)];
        return block.AsSpan().BinarySearch(item) is >= 0 and var index ? block[index] : null;
    }

    /// <summary>Counts the items up to and including this one, which needn't be in the set.</summary>
    internal int CountUpTo(T item)
    {
        if (Count == 0)
            return 0;

        var block = FindBlock(item);
        var index = _blocks[block].AsSpan().BinarySearch(item);
        return _starts[block] + (index >= 0 ? index + 1 : ~index);
    }

    /// <summary>Returns the items from an index. The time doesn't grow with the index.</summary>
    internal IEnumerable<T> From(int index)
    {
        var found = Array.BinarySearch(_starts, index);
        for (var block = found >= 0 ? found : ~found - 1; block < _blocks.Length; block++)
        {
            var items = _blocks[block];
            for (var item = Math.Max(0, index - _starts[block]); item < items.Length; item++)
                yield return items[item];
        }
    }

    /// <param name="removed">Items of this set.</param>
    /// <param name="added">Items that the set lacks after the removal.</param>
    internal SortedBlocks<T> With(IReadOnlyCollection<T> removed, IReadOnlyCollection<T> added)
    {
        if (removed.Count + added.Count == 0)
            return this;
        if (Count == 0)
            return Create(added);

        var leaving = removed.ToLookup(FindBlock);
        var entering = added.ToLookup(FindBlock);
        List<T[]> blocks = new(_blocks.Length + 1);
        var next = 0;
        foreach (var block in leaving.Concat(entering).Select(group => group.Key).Distinct().Order())
        {
            List<T> items = [.. _blocks[block]];
            foreach (var item in leaving[block])
                items.RemoveAt(items.BinarySearch(item));
            items.AddRange(entering[block]);
            blocks.AddRange(_blocks.AsSpan(next..block));
            blocks.AddRange(Divide(items));
            next = block + 1;
        }

        blocks.AddRange(_blocks.AsSpan(next));
        return new SortedBlocks<T>([.. blocks]);
    }

    /// <summary>Sorts the items, and divides them into blocks of about equal size, which have less than twice the usual one.</summary>
    private static T[][] Divide(List<T> items)
    {
        items.Sort();
        var blocks = new T[items.Count == 0 ? 0 : Math.Max(1, items.Count / BlockSize)][];
        for (var block = 0; block < blocks.Length; block++)
            blocks[block] = CollectionsMarshal.AsSpan(items)[GetStart(block)..GetStart(block + 1)].ToArray();
        return blocks;

        int GetStart(int block) => (int)((long)items.Count * block / blocks.Length);
    }

    /// <summary>Returns the last block that doesn't begin after the item, or else the first.</summary>
    private int FindBlock(T item)
    {
        var first = 0;
        var last = _blocks.Length - 1;
        while (first < last)
        {
            var middle = (first + last + 1) / 2;
            if (_blocks[middle][0].CompareTo(item) <= 0)
                first = middle;
            else
                last = middle - 1;
        }

        return first;
    }
}
