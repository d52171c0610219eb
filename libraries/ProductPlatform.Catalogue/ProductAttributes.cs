using System.Collections;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace ProductPlatform.Catalogue;

/// <summary>A public fact about a product, such as its material. The owner chooses the name.</summary>
public sealed record ProductAttribute(string Name, IReadOnlyList<string> Values);

/// <summary>
/// The attributes of a product. Names, and values, are equal as categories are. The names are sorted, so the order in which they were
/// entered makes no difference. An instance can exceed the limits, so check it with <see cref="AttributeRules"/>.
/// </summary>
[JsonConverter(typeof(Converter))]
public sealed class ProductAttributes : IReadOnlyList<ProductAttribute>, IEquatable<ProductAttributes>
{
    private const string EmptyJson = "{}";

    public static readonly ProductAttributes Empty = new(EmptyJson);

    private static readonly JsonSerializerOptions Plain = new() { Converters = { new PlainTextConverter() } };

    private readonly string _json;

    private ProductAttributes(string json) => _json = json;

    public bool IsEmpty => _json == EmptyJson;

    public int Count => Items.Length;

    public IEnumerable<string> Names => Items.Select(attribute => attribute.Name);

    /// <summary>Most rows that are read are only compared or copied, so the JSON is parsed on first use.</summary>
    private ProductAttribute[] Items
    {
        get =>
            field ??= [
                .. JsonSerializer
                    .Deserialize<OrderedDictionary<string, string[]>>(_json)!
                    .Select(pair => new ProductAttribute(pair.Key, pair.Value)),
            ];
        init;
    }

    public ProductAttribute this[int index] => Items[index];

    /// <summary>
    /// Trims the texts, and leaves out blank and repeated values, and names without a value. Equal names are merged, and keep their first spelling.
    /// </summary>
    public static ProductAttributes From(params IEnumerable<ProductAttribute> attributes)
    {
        ProductAttribute[] items =
        [
            .. from attribute in attributes
            let name = UnicodeText.Trim(attribute.Name)
            group (Name: name, attribute.Values) by Category.GetKey(name) into same
            let values = same.SelectMany(part => part.Values)
                .Select(UnicodeText.Trim)
                .Where(value => value.Length > 0)
                .DistinctBy(Category.GetKey)
                .ToArray()
            where values.Length > 0
            select new ProductAttribute(same.First().Name, values),
        ];
        Array.Sort(Array.ConvertAll(items, item => Category.GetKey(item.Name)), items, StringComparer.Ordinal);
        return items.Length == 0 ? Empty : new ProductAttributes(Serialize(items)) { Items = items };
    }

    /// <summary>Reads a result of <see cref="ToString"/> without checking it.</summary>
    public static ProductAttributes FromStored(string? json) => json is null or EmptyJson ? Empty : new ProductAttributes(json);

    /// <summary>Returns null if the product has no attribute with this name.</summary>
    public ProductAttribute? Find(string name)
    {
        var key = Category.GetKey(name);
        return Array.Find(Items, attribute => Category.GetKey(attribute.Name) == key);
    }

    /// <summary>Returns the values of a name; none if the product lacks it.</summary>
    public IReadOnlyList<string> GetValues(string name) => Find(name)?.Values ?? [];

    /// <summary>Replaces the values and the spelling of one name. Without values, it removes the name.</summary>
    public ProductAttributes With(string name, params IEnumerable<string> values)
    {
        var replaced = Find(UnicodeText.Trim(name));
        return From([.. Items.Where(attribute => !ReferenceEquals(attribute, replaced)), new ProductAttribute(name, [.. values])]);
    }

    /// <summary>Gives one name the spelling and the values that it has in <paramref name="source"/>.</summary>
    public ProductAttributes Copy(string name, ProductAttributes source) =>
        source.Find(name) is { } attribute ? With(attribute.Name, attribute.Values) : With(name);

    /// <summary>Returns the names whose spelling or values differ. The result has the spelling of <paramref name="other"/>, if that has the name.</summary>
    public IEnumerable<string> FindChangedNames(ProductAttributes other) =>
        Equals(other) ? [] : From([.. other, .. this]).Names.Where(name => Differs(name, other));

    /// <summary>Whether one name has another spelling or other values in <paramref name="other"/>.</summary>
    public bool Differs(string name, ProductAttributes other) =>
        Find(name)?.Name != other.Find(name)?.Name || !GetValues(name).SequenceEqual(other.GetValues(name));

    /// <summary>Returns all values and a description as one text, for a search; null if both are missing.</summary>
    public string? AddValuesTo(string? description) =>
        IsEmpty ? description : string.Join('\n', Items.SelectMany(attribute => attribute.Values).Append(description));

    /// <summary>Returns the form of the HTTP APIs.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> ToDictionary() =>
        new OrderedDictionary<string, IReadOnlyList<string>>(
            Items.Select(attribute => KeyValuePair.Create(attribute.Name, attribute.Values))
        );

    public IEnumerator<ProductAttribute> GetEnumerator() => Items.AsEnumerable().GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    public bool Equals(ProductAttributes? other) => _json == other?._json;

    public override bool Equals(object? obj) => Equals(obj as ProductAttributes);

    public override int GetHashCode() => _json.GetHashCode(StringComparison.Ordinal);

    /// <summary>Returns a JSON object with an array of values for each name. It isn't safe inside HTML.</summary>
    public override string ToString() => _json;

    /// <summary>The serializer would escape the emojis in a name, with which the largest product would exceed the size of a message.</summary>
    private static string Serialize(ProductAttribute[] items)
    {
        var members = items.Select(item => $"{JsonSerializer.Serialize(item.Name, Plain)}:{JsonSerializer.Serialize(item.Values, Plain)}");
        return $"{{{string.Join(',', members)}}}";
    }

    private sealed class Converter : JsonConverter<ProductAttributes>
    {
        public override ProductAttributes Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            FromStored(JsonElement.ParseValue(ref reader).GetRawText());

        public override void Write(Utf8JsonWriter writer, ProductAttributes value, JsonSerializerOptions options) =>
            writer.WriteRawValue(value._json, skipInputValidation: true);
    }
}
