using System.Text.Json;

namespace ProductPlatform.Catalogue;

/// <summary>All attributes of a product. Messages and the database have them as one value, and staff change them by name.</summary>
public sealed class AttributesMember(int key, string name, string label) : DetailMember<ProductAttributes>(key, name, label)
{
    public override ProductAttributes Read(ProductContent content) => content.Details.Attributes;

    public override ProductContent Write(ProductContent content, ProductAttributes value) =>
        content with
        {
            Details = content.Details with { Attributes = value },
        };

    /// <summary>Returns the part of a product that is the attribute with this name.</summary>
    public ProductPart GetPart(string attribute) => new((source, target) => Write(target, Read(target).Copy(attribute, Read(source))));

    public override ProductContent? Parse(JsonElement json, ProductContent content)
    {
        if (json.ValueKind != JsonValueKind.Object || !json.EnumerateObject().All(member => IsListOfTexts(member.Value)))
            return null;

        var attributes = ProductAttributes.From(
            json.EnumerateObject()
                .Select(member => new ProductAttribute(member.Name, [.. member.Value.EnumerateArray().Select(value => value.GetString()!)]))
        );
        return AttributeRules.Check(attributes) is { } fault
            ? throw new FormatException($"is not valid. {AttributeRules.Describe(fault)}")
            : Write(content, attributes);
    }

    private static bool IsListOfTexts(JsonElement json) =>
        json.ValueKind == JsonValueKind.Array && json.EnumerateArray().All(value => value.ValueKind == JsonValueKind.String);
}
