using System.Collections.Immutable;
using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue.Memory;

/// <summary>The number of products with each spelling of a name or a value, the most usual first.</summary>
internal readonly struct Spellings((string Text, int Products)[] counts)
{
    internal static readonly Spellings None = new([]);

    internal string Usual => counts[0].Text;

    internal int Products => counts.Sum(spelling => spelling.Products);

    /// <param name="products">Negative for products that have lost the spelling.</param>
    internal Spellings Add(string text, int products) =>
        new([
            .. counts
                .Append((Text: text, Products: products))
                .AggregateBy(spelling => spelling.Text, 0, (sum, spelling) => sum + spelling.Products)
                .Where(spelling => spelling.Value != 0)
                .OrderByDescending(spelling => spelling.Value)
                .ThenBy(spelling => spelling.Key, StringComparer.Ordinal)
                .Select(spelling => (spelling.Key, spelling.Value)),
        ]);
}

/// <param name="Number">Identifies the value among those of its name, as long as a product has it.</param>
internal readonly record struct UsedValue(int Number, Spellings Spellings);

/// <summary>A name that products in the shop have, and its values. The object is immutable, and sorts them when they are first listed.</summary>
internal sealed class ShopAttribute(string key, Spellings names, ImmutableDictionary<string, UsedValue> valuesByKey, int nextNumber)
{
    private SortedValues? _sorted;

    internal string Key => key;

    internal string Name => names.Usual;

    internal bool IsUsed => !valuesByKey.IsEmpty;

    /// <summary>The numbers of all values are lower.</summary>
    internal int NextNumber => nextNumber;

    internal IEnumerable<int> ProductsPerValue => valuesByKey.Values.Select(value => value.Spellings.Products);

    internal static ShopAttribute Empty(string key) => new(key, Spellings.None, [], nextNumber: 0);

    internal UsedValue? Find(string valueKey) => valuesByKey.TryGetValue(valueKey, out var value) ? value : null;

    internal UsedValue[] Sort(NameOrder alphabet)
    {
        if (_sorted is not { } sorted || sorted.Alphabet != alphabet)
        {
            sorted = new SortedValues(alphabet, [.. valuesByKey.Values.OrderBy(value => value.Spellings.Usual, alphabet)]);
            _sorted = sorted;
        }

        return sorted.Values;
    }

    /// <param name="nameChanges">How many products have gained each spelling of the name; negative if they have lost it.</param>
    /// <param name="valueChanges">The same for the values.</param>
    internal ShopAttribute With(
        IEnumerable<KeyValuePair<string, int>> nameChanges,
        IEnumerable<KeyValuePair<AttributeValue, int>> valueChanges
    )
    {
        var values = valuesByKey.ToBuilder();
        var next = nextNumber;
        foreach (var changes in valueChanges.GroupBy(change => change.Key.Key))
        {
            var (number, old) = Find(changes.Key) ?? new UsedValue(next++, Spellings.None);
            var spellings = changes.Aggregate(old, (sum, change) => sum.Add(change.Key.Text, change.Value));
            if (spellings.Products == 0)
                values.Remove(changes.Key);
            else
                values[changes.Key] = new UsedValue(number, spellings);
        }

        return new ShopAttribute(
            key,
            nameChanges.Aggregate(names, (sum, change) => sum.Add(change.Key, change.Value)),
            values.ToImmutable(),
            next
        );
    }

    private sealed record SortedValues(NameOrder Alphabet, UsedValue[] Values);
}
