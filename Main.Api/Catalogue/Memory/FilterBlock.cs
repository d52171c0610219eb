using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue.Memory;

/// <summary>What filters need to know of the products in one block of IDs. The object is immutable.</summary>
internal sealed class FilterBlock
{
    private readonly Slots _all;
    private readonly Slots _notSoldOut;
    private readonly Slots _available;

    /// <summary>Sorted. Each has a whole price in its upper bits, and the slot of its product in the lower ones.</summary>
    private readonly long[] _prices;

    /// <summary>The numbers of the categories in <see cref="_categories"/>, by their keys.</summary>
    private readonly Dictionary<string, int> _categoryNumbers = [];
    private readonly SlotTable _categories;

    /// <summary>By the keys of the names.</summary>
    private readonly Dictionary<string, SlotTable> _attributes;

    internal FilterBlock(IEnumerable<Listing> products, ShopAttributes attributes)
    {
        List<long> prices = [];
        List<(string Name, ushort Slot)> categories = [];
        List<(AttributeValue Value, ushort Slot)> values = [];
        foreach (var product in products)
        {
            var slot = Slots.GetSlot(product.Id);
            _all.Add(slot);
            if (!product.IsSoldOut)
                _notSoldOut.Add(slot);
            if (product.IsAvailable)
                _available.Add(slot);
            if (product.Price is { } price)
                prices.Add(Combine(price, slot));
            if (product.Category is { } category)
                categories.Add((category, slot));
            values.AddRange(product.Attributes.Select(value => (value, slot)));
        }

        _prices = [.. prices.Order()];
        _categories = new SlotTable([.. categories.GroupBy(use => use.Name, use => use.Slot).SelectMany(NumberCategory)]);
        _attributes = values
            .GroupBy(use => use.Value.NameKey)
            .ToDictionary(uses => uses.Key, uses => CreateTable(attributes.Find(uses.Key)!, uses));
    }

    internal bool IsEmpty => _all.IsEmpty;

    internal Slots FindAll() => _all;

    internal Slots FindNotSoldOut() => _notSoldOut;

    internal Slots FindAvailable() => _available;

    /// <summary>Both ends are included, and must be valid prices.</summary>
    internal Slots FindPrices(decimal min, decimal max)
    {
        var end = CountPricesBelow(Combine(max, 0) + Slots.PerBlock);
        var found = new Slots();
        for (var index = CountPricesBelow(Combine(min, 0)); index < end; index++)
            found.Add(Slots.GetSlot(_prices[index]));
        return found;
    }

    internal Slots FindCategory(string key)
    {
        var found = new Slots();
        if (_categoryNumbers.TryGetValue(key, out var number))
            _categories.Find(number, ref found);
        return found;
    }

    /// <summary>Returns the products that have at least one of the values.</summary>
    internal Slots FindValues(string nameKey, IEnumerable<int> numbers)
    {
        var found = new Slots();
        if (_attributes.TryGetValue(nameKey, out var table))
        {
            foreach (var number in numbers)
                table.Find(number, ref found);
        }

        return found;
    }

    /// <inheritdoc cref="SlotTable.Count"/>
    internal void CountValues(string nameKey, in Slots products, int[] countsByValue)
    {
        if (!products.IsEmpty && _attributes.TryGetValue(nameKey, out var table))
            table.Count(products, countsByValue);
    }

    private static long Combine(decimal price, ushort slot) => (Rank.ToWhole(price) << Slots.Bits) + slot;

    private static SlotTable CreateTable(ShopAttribute attribute, IEnumerable<(AttributeValue Value, ushort Slot)> uses) =>
        new([.. uses.Select(use => (attribute.Find(use.Value.Key)!.Value.Number, use.Slot))]);

    private IEnumerable<(int Number, ushort Slot)> NumberCategory(IGrouping<string, ushort> spelling)
    {
        var key = Category.GetKey(spelling.Key);
        _categoryNumbers.TryAdd(key, _categoryNumbers.Count);
        var number = _categoryNumbers[key];
        return spelling.Select(slot => (number, slot));
    }

    private int CountPricesBelow(long limit) => Array.BinarySearch(_prices, limit) is var index && index >= 0 ? index : ~index;
}
