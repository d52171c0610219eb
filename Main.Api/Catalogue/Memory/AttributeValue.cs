using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue.Memory;

/// <summary>One value of an attribute, in one spelling. The products that have it share the object.</summary>
/// <param name="NameKey">The <see cref="Category.GetKey"/> of the name.</param>
/// <param name="Key">The <see cref="Category.GetKey"/> of the text.</param>
internal sealed record AttributeValue(string Name, string NameKey, string Text, string Key);

/// <summary>Creates each <see cref="AttributeValue"/> once while products are read.</summary>
internal sealed class AttributeValuePool
{
    private readonly Dictionary<string, (string Name, string Key)> _names = [];
    private readonly Dictionary<(string Name, string Text), AttributeValue> _values = [];

    internal AttributeValue[] Share(ProductAttributes attributes) =>
        [.. attributes.SelectMany(attribute => attribute.Values, (attribute, text) => Share(attribute.Name, text))];

    private AttributeValue Share(string name, string text)
    {
        if (_values.TryGetValue((name, text), out var known))
            return known;

        if (!_names.TryGetValue(name, out var shared))
            _names[name] = shared = (name, Category.GetKey(name));
        var key = Category.GetKey(text);
        return _values[(shared.Name, text)] = new AttributeValue(shared.Name, shared.Key, text, key == text ? text : key);
    }
}
