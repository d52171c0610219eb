namespace ProductPlatform.Catalogue;

/// <summary>A name or a value of attributes, as products have it.</summary>
/// <param name="Spellings">The number of products with each spelling.</param>
public sealed record UsedText(IReadOnlyDictionary<string, int> Spellings)
{
    /// <summary>The spelling that most products have.</summary>
    public string Text { get; } =
        Spellings.OrderByDescending(spelling => spelling.Value).ThenBy(spelling => spelling.Key, StringComparer.Ordinal).First().Key;

    public int Products { get; } = Spellings.Values.Sum();
}

/// <param name="Values">By the key of each value, which is that of <see cref="Category.GetKey"/>.</param>
public sealed record UsedAttribute(UsedText Name, IReadOnlyDictionary<string, UsedText> Values)
{
    public UsedText? FindValue(string value) => Values.GetValueOrDefault(Category.GetKey(value));
}

/// <summary>The names and values that some products have, with their counts.</summary>
public sealed class AttributeDirectory
{
    private readonly Dictionary<string, UsedAttribute> _byKey;

    private AttributeDirectory(Dictionary<string, UsedAttribute> byKey, int products)
    {
        _byKey = byKey;
        Products = products;
    }

    public static AttributeDirectory Empty { get; } = new([], products: 0);

    /// <summary>The number of products that were added.</summary>
    public int Products { get; }

    /// <summary>Sorted by the keys of the names.</summary>
    public IEnumerable<UsedAttribute> Attributes => _byKey.OrderBy(pair => pair.Key, StringComparer.Ordinal).Select(pair => pair.Value);

    public UsedAttribute? Find(string name) => _byKey.GetValueOrDefault(Category.GetKey(name));

    /// <summary>Returns a directory that also counts these products.</summary>
    public async ValueTask<AttributeDirectory> AddAsync(IAsyncEnumerable<ProductAttributes> products)
    {
        var count = Products;
        Dictionary<string, int> names = [];
        Dictionary<(string Name, string Value), int> values = [];
        await foreach (var product in products)
        {
            count++;
            foreach (var (name, texts) in product)
            {
                names[name] = names.GetValueOrDefault(name) + 1;
                foreach (var value in texts)
                    values[(name, value)] = values.GetValueOrDefault((name, value)) + 1;
            }
        }

        Dictionary<string, UsedAttribute> byKey = new(_byKey);
        var valuesByName = values.ToLookup(pair => pair.Key.Name, pair => KeyValuePair.Create(pair.Key.Value, pair.Value));
        foreach (var spellings in names.GroupBy(name => Category.GetKey(name.Key)))
        {
            var known = byKey.GetValueOrDefault(spellings.Key);
            var used = known?.Values.ToDictionary() ?? [];
            foreach (var same in spellings.SelectMany(name => valuesByName[name.Key]).GroupBy(value => Category.GetKey(value.Key)))
                used[same.Key] = Add(used.GetValueOrDefault(same.Key), same);
            byKey[spellings.Key] = new UsedAttribute(Add(known?.Name, spellings), used);
        }

        return new AttributeDirectory(byKey, count);
    }

    private static UsedText Add(UsedText? known, IEnumerable<KeyValuePair<string, int>> spellings) =>
        new(
            spellings
                .Concat(known?.Spellings.AsEnumerable() ?? [])
                .AggregateBy(spelling => spelling.Key, 0, (sum, spelling) => sum + spelling.Value)
                .ToDictionary()
        );
}
