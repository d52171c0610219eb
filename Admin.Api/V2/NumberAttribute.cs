using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using ProductPlatform.Catalogue;

namespace Admin.Api.V2;

/// <summary>Validates a number that a request has as a text.</summary>
/// <param name="member">The name of a declaration in <see cref="ProductMembers"/>.</param>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class NumberAttribute(string member) : ValidationAttribute
{
    private readonly NumberRule _rule = ((NumberMember)ProductMembers.Get(member)).Rule;

    public override bool IsValid(object? value) =>
        value is not string text || (NumberRule.Parse(text) is { } number && _rule.Check(number) is null);

    public override string FormatErrorMessage(string name) =>
        _rule.Decimals == 0
            ? string.Create(CultureInfo.InvariantCulture, $"Use a whole number from 0 to {_rule.Max}.")
            : string.Create(
                CultureInfo.InvariantCulture,
                $"Use a number such as 19.90, from 0 to {_rule.Max}, with up to {_rule.Decimals} decimal places."
            );
}

/// <summary>Reads a JSON string or number as text. Validation then reports a wrong number together with the errors of other fields.</summary>
internal sealed class NumberAsTextConverter : JsonConverter<string>
{
    public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.TokenType == JsonTokenType.Number ? JsonElement.ParseValue(ref reader).GetRawText() : reader.GetString();

    public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) => writer.WriteStringValue(value);

    /// <summary>The framework can't derive the type of a property that has a converter.</summary>
    internal static Task DescribeAsync(OpenApiSchema schema, OpenApiSchemaTransformerContext context, CancellationToken _)
    {
        if (context.JsonPropertyInfo?.CustomConverter is NumberAsTextConverter)
            schema.Type = JsonSchemaType.String | JsonSchemaType.Null;
        return Task.CompletedTask;
    }
}
