using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace ProductPlatform.Catalogue;

/// <summary>
/// Writes strings like the json module of Python, which escapes only the characters that JSON requires. The encoders of .NET, including the
/// relaxed one, also escape all characters outside the Basic Multilingual Plane, and existing clients compare bytes.
/// </summary>
public sealed class PlainTextConverter : JsonConverter<string>
{
    // The two line separators are valid in JSON, but not in JavaScript before ES2019.
    private static readonly SearchValues<char> Escaped = SearchValues.Create([
        .. Enumerable.Range(0, 0x20).Select(code => (char)code),
        .. "\"\\\u2028\u2029",
    ]);

    public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) => reader.GetString();

    public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options)
    {
        var text = value.AsSpan().ContainsAny(Escaped) ? string.Concat(value.Select(Escape)) : value;
        writer.WriteRawValue($"\"{text}\"", skipInputValidation: true);
    }

    /// <summary>Python writes hexadecimal digits in lower case.</summary>
    private static string Escape(char character) =>
        Escaped.Contains(character)
            ? JsonEncodedText.Encode([character], JavaScriptEncoder.UnsafeRelaxedJsonEscaping).ToString().ToLowerInvariant()
            : character.ToString();
}
