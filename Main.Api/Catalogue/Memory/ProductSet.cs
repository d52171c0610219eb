namespace Main.Api.Catalogue.Memory;

/// <summary>Some products of a snapshot, with one bit for each. The object is immutable.</summary>
/// <param name="slots">For each block of the index.</param>
internal sealed class ProductSet(FilterBlocks index, Slots[] slots)
{
    private int? _count;

    internal int Count => _count ??= slots.Sum(block => block.Count);

    /// <param name="find">Returns the products of one block.</param>
    internal static ProductSet From(FilterBlocks index, Func<FilterBlock, Slots> find) =>
        new(index, Array.ConvertAll(index.Blocks, find.Invoke));

    /// <param name="ids">Products of the snapshot, in any order.</param>
    internal static ProductSet From(FilterBlocks index, IEnumerable<int> ids)
    {
        var slots = new Slots[index.Blocks.Length];
        foreach (var id in ids)
            slots[index.FindPosition(id)].Add(Slots.GetSlot(id));
        return new ProductSet(index, slots);
    }

    /// <param name="id">A product of the snapshot.</param>
    internal bool Contains(int id) => slots[index.FindPosition(id)].GetBit(Slots.GetSlot(id)) == 1;

    /// <summary>Returns the products that all other sets have too.</summary>
    internal ProductSet Intersect(params IEnumerable<ProductSet> others)
    {
        Slots[]? common = null;
        foreach (var other in others)
            other.RemoveOthersFrom(common ??= [.. slots]);
        return common is null ? this : new ProductSet(index, common);
    }

    internal List<int> ListIds()
    {
        List<int> ids = [];
        for (var position = 0; position < slots.Length; position++)
            slots[position].AddIdsTo(ids, index.Numbers[position]);
        return ids;
    }

    /// <summary>Returns how many of the products have each value, by <see cref="UsedValue.Number"/>.</summary>
    internal int[] CountValues(ShopAttribute attribute)
    {
        var counts = new int[attribute.NextNumber];
        for (var position = 0; position < slots.Length; position++)
            index.Blocks[position].CountValues(attribute.Key, slots[position], counts);
        return counts;
    }

    private void RemoveOthersFrom(Slots[] products)
    {
        for (var position = 0; position < slots.Length; position++)
            products[position].IntersectWith(slots[position]);
    }
}
