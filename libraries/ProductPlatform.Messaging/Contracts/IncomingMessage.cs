using System.Globalization;
using System.Text.Json;

namespace ProductPlatform.Messaging.Contracts;

/// <summary>A message with a JSON body. The Python services send the event name in <c>content_type</c>.</summary>
public sealed class IncomingMessage(IReadOnlyBasicProperties properties, ReadOnlyMemory<byte> body)
{
    /// <summary>The maximum size of a body. A larger body is rejected without being parsed.</summary>
    internal const int MaxBodyBytes = 64 * 1024;

    private const int MaxNameLength = 60;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>The same in each delivery of an event; null if the producer sends none. The consumer already skips duplicates.</summary>
    public string? MessageId => properties.MessageId;

    internal string? Producer => properties.AppId;

    /// <summary>Reads the body as a record. Unknown members are ignored, and each parameter without a default value is required.</summary>
    /// <exception cref="InvalidMessageException">The body doesn't have this form.</exception>
    public T ReadJson<T>()
        where T : class
    {
        try
        {
            return ReadObject().Deserialize<T>(Json)!;
        }
        catch (JsonException exception)
        {
            throw new InvalidMessageException(exception.Message);
        }
    }

    /// <summary>Reads the event of a message of <paramref name="queue"/>.</summary>
    /// <exception cref="InvalidMessageException">The queue does not support the event, or the body is not valid for it.</exception>
    internal TEvent Read<TEvent>(string queue)
        where TEvent : class, IIncomingEvent<TEvent>
    {
        if (body.Length > MaxBodyBytes)
            throw new InvalidMessageException(GetTooLargeReason(body.Length));

        try
        {
            var name = GetEventName(properties);
            return TEvent.Read(name, this)
                ?? throw new InvalidMessageException($"Event '{Shorten(name)}' is not known on queue '{queue}'.");
        }
        catch (InvalidOperationException)
        {
            // The parser accepts invalid UTF-8 and escaped unpaired surrogates, but cannot convert them to a string.
            throw new InvalidMessageException("The body is not valid Unicode.");
        }
    }

    internal static string GetTooLargeReason(int bytes) => $"The body has {bytes} bytes; at most {MaxBodyBytes} are allowed.";

    /// <summary>Returns the event name in the message. It can be missing or any text.</summary>
    internal static string? GetEventName(IReadOnlyBasicProperties properties) =>
        string.IsNullOrEmpty(properties.Type) ? properties.ContentType : properties.Type;

    internal JsonElement ReadObject() =>
        Parse() is { ValueKind: JsonValueKind.Object } root ? root : throw new InvalidMessageException("The body is not a JSON object.");

    /// <summary>Reads the body as an ID: a number, or a string of digits, as the Python services send it.</summary>
    internal int ReadId()
    {
        var root = Parse();
        return
            root.ValueKind is JsonValueKind.Number or JsonValueKind.String
            && int.TryParse(root.GetRawText().AsSpan().Trim('"'), NumberStyles.None, null, out var id)
            && id > 0
            ? id
            : throw new InvalidMessageException("The body is not a positive integer.");
    }

    /// <summary>Reads the member <c>id</c> of a body.</summary>
    internal static int ReadId(JsonElement body) =>
        body.TryGetProperty("id", out var id) && id.ValueKind == JsonValueKind.Number && id.TryGetInt32(out var number) && number > 0
            ? number
            : throw new InvalidMessageException("'id' is missing or not a positive integer.");

    /// <summary>Reads the header <c>x-version</c>.</summary>
    /// <returns>Null if the version is missing or 0.</returns>
    public long? ReadVersion()
    {
        if (properties.Headers?.TryGetValue(MessageHeaders.Version, out var value) != true || value is null)
            return null;

        var version = value is sbyte or byte or short or ushort or int or uint or long
            ? Convert.ToInt64(value, CultureInfo.InvariantCulture)
            : throw new InvalidMessageException($"Header '{MessageHeaders.Version}' is not an integer.");
        if (version == 0)
            return null;

        return ProductVersions.IsValid(version)
            ? version
            : throw new InvalidMessageException(
                $"Header '{MessageHeaders.Version}' is {version}; versions are {ProductVersions.First} to {ProductVersions.Last}."
            );
    }

    private JsonElement Parse()
    {
        try
        {
            return JsonElement.Parse(body.Span, new JsonDocumentOptions { MaxDepth = 16 });
        }
        catch (JsonException exception)
        {
            throw new InvalidMessageException(
                $"The body is not JSON (line {exception.LineNumber + 1}, byte {exception.BytePositionInLine + 1})."
            );
        }
    }

    private static string Shorten(string? name) => name is { Length: > MaxNameLength } ? name[..MaxNameLength] + "…" : name ?? "";
}
