using System.Numerics;
using System.Runtime.CompilerServices;

namespace Main.Api.Catalogue.Memory;

/// <summary>A set of the products in a block of consecutive IDs, with one bit for each. A product's slot is its position in the block.</summary>
[InlineArray(Words)]
internal struct Slots
{
    internal const int PerBlock = 1 << Bits;

    /// <summary>The number of bits in the number of a slot.</summary>
    internal const int Bits = 12;

    private const int WordSize = 64;
    private const int Words = PerBlock / WordSize;

    private ulong _word;

    internal readonly bool IsEmpty => !((ReadOnlySpan<ulong>)this).ContainsAnyExcept(0UL);

    internal readonly int Count => CountCommon(this);

    internal static int GetBlock(int id) => id >> Bits;

    internal static ushort GetSlot(long id) => (ushort)(id & (PerBlock - 1));

    /// <summary>Returns 1 if the set has the slot, or else 0. A sum of these needs no branch.</summary>
    internal readonly int GetBit(ushort slot) => (int)(this[slot / WordSize] >> slot) & 1;

    internal void Add(ushort slot) => this[slot / WordSize] |= 1UL << slot;

    internal void UnionWith(in Slots other)
    {
        for (var word = 0; word < Words; word++)
            this[word] |= other[word];
    }

    internal void IntersectWith(in Slots other)
    {
        for (var word = 0; word < Words; word++)
            this[word] &= other[word];
    }

    internal readonly int CountCommon(in Slots other)
    {
        var count = 0;
        for (var word = 0; word < Words; word++)
            count += BitOperations.PopCount(this[word] & other[word]);
        return count;
    }

    internal readonly void AddIdsTo(List<int> ids, int block)
    {
        for (var word = 0; word < Words; word++)
        {
            for (var rest = this[word]; rest != 0; rest &= rest - 1)
                ids.Add(block * PerBlock + word * WordSize + BitOperations.TrailingZeroCount(rest));
        }
    }
}
