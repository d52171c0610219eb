using System.Text.Json;

namespace ProductPlatform.Catalogue;

/// <summary>A yes or no of <see cref="ProductDisplay"/>.</summary>
public sealed class FlagMember(
    int key,
    string name,
    string label,
    Func<ProductDisplay, bool> read,
    Func<ProductDisplay, bool, ProductDisplay> write
) : DetailMember<bool>(key, name, label)
{
    public override bool Read(ProductContent content) => read(content.Display);

    public override ProductContent Write(ProductContent content, bool value) => content with { Display = write(content.Display, value) };

    public override ProductContent? Parse(JsonElement json, ProductContent content) =>
        json.ValueKind is JsonValueKind.True or JsonValueKind.False ? Write(content, json.GetBoolean()) : null;
}

/// <param name="rule">The rule of each address.</param>
public sealed class GalleryMember(int key, string name, string label, TextRule rule) : DetailMember<Gallery>(key, name, label)
{
    public override Gallery Read(ProductContent content) => content.Display.Gallery;

    public override ProductContent Write(ProductContent content, Gallery value) =>
        content with
        {
            Display = content.Display with { Gallery = value },
        };

    public override object? Format(ProductContent content) => Read(content).ToArray();

    public override ProductContent? Parse(JsonElement json, ProductContent content)
    {
        if (json.ValueKind != JsonValueKind.Array || json.EnumerateArray().Any(picture => picture.ValueKind != JsonValueKind.String))
            return null;

        var gallery = new Gallery(json.EnumerateArray().Select(picture => picture.GetString()!));
        return gallery.Count <= Gallery.MaxCount && gallery.All(picture => picture.Length > 0 && !rule.Check(picture).Any())
            ? Write(content, gallery)
            : throw new FormatException($"must have up to {Gallery.MaxCount} addresses of up to {rule.MaxLength} characters.");
    }
}

public sealed class FeaturedMember(int key, string name, string label) : DetailMember<int?>(key, name, label)
{
    public override int? Read(ProductContent content) => content.Display.Featured;

    public override ProductContent Write(ProductContent content, int? value) =>
        content with
        {
            Display = content.Display with { Featured = value },
        };

    public override ProductContent? Parse(JsonElement json, ProductContent content) =>
        json.ValueKind switch
        {
            JsonValueKind.Null => Write(content, null),
            JsonValueKind.Number when json.TryGetInt32(out var place) && place > 0 => Write(content, place),
            JsonValueKind.Number => throw new FormatException("is not null or a whole number from 1."),
            _ => null,
        };
}
