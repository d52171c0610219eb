using System.Buffers;
using System.Numerics;
using System.Runtime.InteropServices;

namespace ProductPlatform.Search;

/// <summary>A set of row numbers, with one bit for each row. Other sets reuse its memory after <see cref="Dispose"/>.</summary>
internal sealed class RowSet : IDisposable
{
    private const int GroupSize = 64;

    private readonly int _length;
    private readonly ulong[] _groups;

    /// <summary>Creates an empty set.</summary>
    /// <param name="rows">The number of rows that the set can contain.</param>
    internal RowSet(int rows)
    {
        // Whole vectors, so that they can process all groups.
        _length = (rows / (GroupSize * Vector<ulong>.Count) + 1) * Vector<ulong>.Count;
        Capacity = rows;
        _groups = ArrayPool<ulong>.Shared.Rent(_length);
        Array.Clear(_groups, 0, _length);
    }

    internal int Capacity { get; }

    internal bool IsEmpty => !_groups.AsSpan(0, _length).ContainsAnyExcept(0UL);

    private Span<Vector<ulong>> Vectors => MemoryMarshal.Cast<ulong, Vector<ulong>>(_groups.AsSpan(0, _length));

    internal int Count
    {
        get
        {
            var count = 0;
            foreach (var group in _groups.AsSpan(0, _length))
                count += BitOperations.PopCount(group);
            return count;
        }
    }

    internal RowSet Copy()
    {
        RowSet copy = new(Capacity);
        _groups.AsSpan(0, _length).CopyTo(copy._groups);
        return copy;
    }

    internal bool Contains(int row) => (_groups[row / GroupSize] & (1UL << row)) != 0;

    internal void Add(int row) => _groups[row / GroupSize] |= 1UL << row;

    internal void Remove(int row) => _groups[row / GroupSize] &= ~(1UL << row);

    internal void UnionWith(RowSet other)
    {
        var own = Vectors;
        var others = other.Vectors;
        for (var i = 0; i < own.Length; i++)
            own[i] |= others[i];
    }

    internal void IntersectWith(RowSet other)
    {
        var own = Vectors;
        var others = other.Vectors;
        for (var i = 0; i < own.Length; i++)
            own[i] &= others[i];
    }

    internal void ExceptWith(RowSet other)
    {
        var own = Vectors;
        var others = other.Vectors;
        for (var i = 0; i < own.Length; i++)
            own[i] &= ~others[i];
    }

    internal IEnumerable<int> Ascending(int first = 0)
    {
        for (var i = first / GroupSize; i < _length; i++)
        {
            var wanted = i == first / GroupSize ? ulong.MaxValue << first : ulong.MaxValue;
            for (var rest = _groups[i] & wanted; rest != 0; rest &= rest - 1)
                yield return i * GroupSize + BitOperations.TrailingZeroCount(rest);
        }
    }

    internal IEnumerable<int> Descending()
    {
        for (var i = _length - 1; i >= 0; i--)
        {
            for (var rest = _groups[i]; rest != 0; rest ^= 1UL << BitOperations.Log2(rest))
                yield return i * GroupSize + BitOperations.Log2(rest);
        }
    }

    public void Dispose() => ArrayPool<ulong>.Shared.Return(_groups);
}
