namespace Main.Api.Catalogue.Memory;

/// <summary>The blocks of IDs that have products, in ascending order.</summary>
internal sealed record FilterBlocks(int[] Numbers, FilterBlock[] Blocks)
{
    /// <summary>Returns the position of a product's block; a negative number if there is none.</summary>
    internal int FindPosition(int id)
    {
        // Most catalogues have no gap of a whole block.
        var number = Slots.GetBlock(id);
        var position = Numbers is [var first, ..] ? number - first : -1;
        return (uint)position < Numbers.Length && Numbers[position] == number ? position : Array.BinarySearch(Numbers, number);
    }
}

/// <summary>
/// The index for filters and their counts. A block is built when a filter first needs it, and later indexes keep it until one of its
/// products changes. The products of an index never change.
/// </summary>
/// <param name="byNumber">Null for a block that must be built.</param>
internal sealed class FilterIndex(SortedDictionary<int, FilterBlock?> byNumber)
{
    private readonly Lock _building = new();
    private volatile FilterBlocks? _built;

    /// <param name="build">Creates the block with a number.</param>
    internal FilterBlocks GetBlocks(Func<int, FilterBlock> build)
    {
        if (_built is { } built)
            return built;

        lock (_building)
        {
            foreach (var number in byNumber.Where(entry => entry.Value is null).Select(entry => entry.Key).ToList())
            {
                if (build(number) is { IsEmpty: false } block)
                    byNumber[number] = block;
                else
                    byNumber.Remove(number);
            }

            return _built ??= new FilterBlocks([.. byNumber.Keys], [.. byNumber.Values.OfType<FilterBlock>()]);
        }
    }

    /// <param name="changed">The IDs of products that were added, changed or removed.</param>
    internal FilterIndex With(IEnumerable<int> changed)
    {
        var outdated = changed.Select(Slots.GetBlock).ToHashSet();
        if (outdated.Count == 0)
            return this;

        // Wait for blocks that are being built. While products keep changing, each new index would otherwise have to build them again.
        lock (_building)
        {
            SortedDictionary<int, FilterBlock?> next = new(byNumber);
            foreach (var number in outdated)
                next[number] = null;
            return new FilterIndex(next);
        }
    }
}
