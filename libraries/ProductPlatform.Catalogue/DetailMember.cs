using System.Globalization;
using System.Text.Json;

namespace ProductPlatform.Catalogue;

/// <summary>An optional field of a product with its form in JSON.</summary>
public abstract class DetailMember(string name)
{
    public string Name => name;

    /// <summary>Returns the value to serialize.</summary>
    public abstract object? Format(ProductContent content);

    /// <summary>Returns the content with the value of <paramref name="json"/>, or null if that is missing or has another type.</summary>
    /// <exception cref="FormatException">The value has the right type and isn't valid. The message continues the member's name.</exception>
    public abstract ProductContent? Read(JsonElement json, ProductContent content);

    /// <summary>Returns <paramref name="target"/> with the value that this member has in <paramref name="source"/>.</summary>
    public abstract ProductContent Copy(ProductContent source, ProductContent target);
}

public sealed class TextMember(DetailRule rule) : DetailMember(rule.Name)
{
    public DetailRule Rule => rule;

    public override object? Format(ProductContent content) => rule.Read(content.Details);

    public override ProductContent? Read(JsonElement json, ProductContent content)
    {
        if (json.ValueKind is not (JsonValueKind.String or JsonValueKind.Null))
            return null;

        var text = json.GetString();
        if (text is "")
            throw new FormatException("is empty. Send null for a missing value.");
        if (text is not null && rule.FindFaultInMessage(text) is { } fault)
            throw new FormatException(fault);

        return rule.Write(content, text);
    }

    public override ProductContent Copy(ProductContent source, ProductContent target) => rule.Write(target, rule.Read(source.Details));
}

internal sealed class PriceMember(string name, Func<ProductDetails, decimal?> read, Func<ProductDetails, decimal?, ProductDetails> write)
    : DetailMember(name)
{
    public override object? Format(ProductContent content) => read(content.Details)?.ToString(CultureInfo.InvariantCulture);

    public override ProductContent? Read(JsonElement json, ProductContent content)
    {
        if (json.ValueKind == JsonValueKind.Null)
            return Write(content, null);
        if (json.ValueKind is not (JsonValueKind.String or JsonValueKind.Number) || ReadNumber(json) is not { } price)
            return null;

        return Prices.IsValid(price) && Prices.HasAllDigits(price, json.ToString())
            ? Write(content, price)
            : throw new FormatException($"is not 0 to {Prices.Max} with up to {Prices.Decimals} decimal places.");
    }

    public override ProductContent Copy(ProductContent source, ProductContent target) => Write(target, read(source.Details));

    private static decimal? ReadNumber(JsonElement json)
    {
        try
        {
            return Prices.Normalize(json.Deserialize<decimal>(JsonSerializerOptions.Web));
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private ProductContent Write(ProductContent content, decimal? price) => content with { Details = write(content.Details, price) };
}

internal sealed class GalleryMember() : DetailMember("gallery")
{
    public override object? Format(ProductContent content) => content.Display.Gallery.ToArray();

    public override ProductContent? Read(JsonElement json, ProductContent content)
    {
        if (json.ValueKind != JsonValueKind.Array || json.EnumerateArray().Any(picture => picture.ValueKind != JsonValueKind.String))
            return null;

        var gallery = new Gallery(json.EnumerateArray().Select(picture => picture.GetString()!));
        return gallery.Count <= Gallery.MaxCount && gallery.All(picture => picture.Length > 0 && !ProductRules.Image.Check(picture).Any())
            ? Write(content, gallery)
            : throw new FormatException(
                $"must have up to {Gallery.MaxCount} addresses of up to {ProductRules.Image.MaxLength} characters."
            );
    }

    public override ProductContent Copy(ProductContent source, ProductContent target) => Write(target, source.Display.Gallery);

    private static ProductContent Write(ProductContent content, Gallery gallery) =>
        content with
        {
            Display = content.Display with { Gallery = gallery },
        };
}

internal sealed class FlagMember(string name, Func<ProductDisplay, bool> read, Func<ProductDisplay, bool, ProductDisplay> write)
    : DetailMember(name)
{
    public override object? Format(ProductContent content) => read(content.Display);

    public override ProductContent? Read(JsonElement json, ProductContent content) =>
        json.ValueKind is JsonValueKind.True or JsonValueKind.False ? Write(content, json.GetBoolean()) : null;

    public override ProductContent Copy(ProductContent source, ProductContent target) => Write(target, read(source.Display));

    private ProductContent Write(ProductContent content, bool isSet) => content with { Display = write(content.Display, isSet) };
}

internal sealed class FeaturedMember() : DetailMember("featured")
{
    public override object? Format(ProductContent content) => content.Display.Featured;

    public override ProductContent? Read(JsonElement json, ProductContent content) =>
        json.ValueKind switch
        {
            JsonValueKind.Null => Write(content, null),
            JsonValueKind.Number when json.TryGetInt32(out var place) && place > 0 => Write(content, place),
            JsonValueKind.Number => throw new FormatException("is not null or a whole number from 1."),
            _ => null,
        };

    public override ProductContent Copy(ProductContent source, ProductContent target) => Write(target, source.Display.Featured);

    private static ProductContent Write(ProductContent content, int? place) =>
        content with
        {
            Display = content.Display with { Featured = place },
        };
}
