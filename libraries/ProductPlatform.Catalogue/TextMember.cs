using System.Text.Json;

namespace ProductPlatform.Catalogue;

/// <summary>A text of <see cref="ProductDetails"/>.</summary>
public sealed class TextMember(
    int key,
    string name,
    string label,
    TextRule rule,
    Func<ProductDetails, string?> read,
    Func<ProductDetails, string?, ProductDetails> write
) : DetailMember<string?>(key, name, label)
{
    public TextRule Rule => rule;

    public override string? Read(ProductContent content) => read(content.Details);

    public override ProductContent Write(ProductContent content, string? value) => content with { Details = write(content.Details, value) };

    public override ProductContent? Parse(JsonElement json, ProductContent content)
    {
        if (json.ValueKind is not (JsonValueKind.String or JsonValueKind.Null))
            return null;

        var text = json.GetString();
        if (text is "")
            throw new FormatException("is empty. Send null for a missing value.");
        if (text is not null && rule.FindFaultInMessage(text) is { } fault)
            throw new FormatException(fault);

        return Write(content, text);
    }
}
