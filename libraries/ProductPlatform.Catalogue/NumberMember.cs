using System.Globalization;
using System.Text.Json;

namespace ProductPlatform.Catalogue;

/// <summary>A number of <see cref="ProductDetails"/>. JSON has it as a string, because many parsers would round a number.</summary>
public sealed class NumberMember(
    int key,
    string name,
    string label,
    NumberRule rule,
    Func<ProductDetails, decimal?> read,
    Func<ProductDetails, decimal?, ProductDetails> write
) : DetailMember<decimal?>(key, name, label)
{
    public NumberRule Rule => rule;

    public override decimal? Read(ProductContent content) => read(content.Details);

    public override ProductContent Write(ProductContent content, decimal? value) =>
        content with
        {
            Details = write(content.Details, rule.Normalize(value)),
        };

    public override object? Format(ProductContent content) => rule.Normalize(Read(content))?.ToString(CultureInfo.InvariantCulture);

    public override ProductContent? Parse(JsonElement json, ProductContent content)
    {
        if (json.ValueKind == JsonValueKind.Null)
            return Write(content, null);
        if (json.ValueKind is not (JsonValueKind.String or JsonValueKind.Number) || ReadNumber(json) is not { } number)
            return null;

        return rule.Check(number) is null && NumberRule.HasAllDigits(number, json.ToString())
            ? Write(content, number)
            : throw new FormatException($"is not 0 to {rule.Max} with up to {rule.Decimals} decimal places.");
    }

    private static decimal? ReadNumber(JsonElement json)
    {
        try
        {
            return json.Deserialize<decimal>(JsonSerializerOptions.Web);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
