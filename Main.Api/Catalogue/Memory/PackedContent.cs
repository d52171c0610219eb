using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue.Memory;

/// <summary>Stores the content of a product as JSON in UTF-8. One array needs half the memory of the objects and strings.</summary>
internal static class PackedContent
{
    private const int ArrayHeaderBytes = 24;

    private static readonly JsonSerializerOptions Options = new()
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
        // The text is never sent, and escaped letters would need six bytes each.
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        Converters = { new GalleryConverter() },
    };

    /// <summary>Leaves out the attributes. <see cref="Listing.Attributes"/> has them in far less memory.</summary>
    internal static byte[] Pack(ProductContent content) =>
        JsonSerializer.SerializeToUtf8Bytes(
            content with
            {
                Details = content.Details with { Attributes = ProductAttributes.Empty },
            },
            Options
        );

    internal static ProductContent Unpack(byte[] packed) => JsonSerializer.Deserialize<ProductContent>(packed, Options)!;

    /// <summary>Reads only the title, which is the first member.</summary>
    internal static string ReadTitle(byte[] packed)
    {
        var reader = new Utf8JsonReader(packed);
        while (reader.TokenType != JsonTokenType.String)
            reader.Read();
        return reader.GetString()!;
    }

    /// <summary>Returns the memory in bytes.</summary>
    internal static long GetSize(byte[]? packed) => packed is null ? 0 : ArrayHeaderBytes + packed.Length;

    private sealed class GalleryConverter : JsonConverter<Gallery>
    {
        public override Gallery Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            List<string> pictures = [];
            while (reader.Read() && reader.TokenType == JsonTokenType.String)
                pictures.Add(reader.GetString()!);
            return pictures.Count == 0 ? Gallery.Empty : new Gallery(pictures);
        }

        public override void Write(Utf8JsonWriter writer, Gallery value, JsonSerializerOptions options) =>
            JsonSerializer.Serialize<IReadOnlyList<string>>(writer, value, options);
    }
}
