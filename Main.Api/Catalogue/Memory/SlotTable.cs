namespace Main.Api.Catalogue.Memory;

/// <summary>
/// The products of one block with each value of a name. A frequent value has a set of bits. The others are a list of pairs, so that
/// memory and time don't grow with the number of different values.
/// </summary>
internal sealed class SlotTable
{
    /// <summary>Counting a set takes about as long as counting this many pairs.</summary>
    private const int MinFrequent = 48;

    private readonly int[] _frequentValues;
    private readonly Slots[] _frequentSlots;
    private readonly int[] _rareValues;
    private readonly ushort[] _rareSlots;

    /// <param name="uses">The number of a value, and a product that has it.</param>
    internal SlotTable(List<(int Value, ushort Slot)> uses)
    {
        _frequentValues = [.. uses.CountBy(use => use.Value).Where(value => value.Value >= MinFrequent).Select(value => value.Key)];
        _frequentSlots = new Slots[_frequentValues.Length];
        List<(int Value, ushort Slot)> rare = [];
        foreach (var use in uses)
        {
            if (_frequentValues.IndexOf(use.Value) is >= 0 and var index)
                _frequentSlots[index].Add(use.Slot);
            else
                rare.Add(use);
        }

        _rareValues = [.. rare.Select(use => use.Value)];
        _rareSlots = [.. rare.Select(use => use.Slot)];
    }

    /// <summary>Adds the products that have a value to a set.</summary>
    internal void Find(int value, ref Slots found)
    {
        if (_frequentValues.IndexOf(value) is >= 0 and var index)
        {
            found.UnionWith(_frequentSlots[index]);
            return;
        }

        for (var use = Array.IndexOf(_rareValues, value); use >= 0; use = Array.IndexOf(_rareValues, value, use + 1))
            found.Add(_rareSlots[use]);
    }

    /// <summary>Adds to the count of each value how many of some products have it.</summary>
    internal void Count(in Slots products, int[] countsByValue)
    {
        for (var index = 0; index < _frequentValues.Length; index++)
            countsByValue[_frequentValues[index]] += products.CountCommon(_frequentSlots[index]);

        var values = _rareValues;
        var slots = _rareSlots;
        for (var use = 0; use < values.Length; use++)
            countsByValue[values[use]] += products.GetBit(slots[use]);
    }
}
