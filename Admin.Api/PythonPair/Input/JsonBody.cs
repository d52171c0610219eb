namespace Admin.Api.PythonPair.Input;

/// <summary>Reads a JSON body. If a key occurs twice, the last value is used. Strings can contain lone surrogates.</summary>
internal static class JsonBody
{
    // The limit of the Python service. The reader isn't recursive, so each level needs only one bit.
    private const int MaxDepth = 1000;

    internal static RequestData Read(ReadOnlySpan<byte> utf8)
    {
        var reader = new Utf8JsonReader(utf8, new JsonReaderOptions { MaxDepth = MaxDepth });
        try
        {
            reader.Read();
            var data = reader.TokenType == JsonTokenType.StartObject ? new RequestData(ReadFields(ref reader)) : ReadInvalid(ref reader);
            reader.Read();
            return data;
        }
        catch (JsonException exception)
        {
            throw new ApiException($"JSON parse error - {Describe(exception)}");
        }
    }

    private static Dictionary<string, FieldValue> ReadFields(ref Utf8JsonReader reader)
    {
        var fields = new Dictionary<string, FieldValue>(StringComparer.Ordinal);
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var name = GetText(ref reader);
            reader.Read();
            fields[name] = reader.TokenType switch
            {
                JsonTokenType.String => new(FieldKind.Text, GetText(ref reader)),
                JsonTokenType.Number => new(FieldKind.Number, PythonText.FromNumber(Encoding.UTF8.GetString(reader.ValueSpan))),
                JsonTokenType.Null => FieldValue.Null,
                JsonTokenType.True or JsonTokenType.False => FieldValue.Other with { Text = GetText(ref reader) },
                _ => FieldValue.Other,
            };
            reader.Skip();
        }

        return fields;
    }

    private static RequestData ReadInvalid(ref Utf8JsonReader reader)
    {
        var type = reader.TokenType switch
        {
            JsonTokenType.Null => null,
            JsonTokenType.StartArray => "list",
            JsonTokenType.String => "str",
            JsonTokenType.True or JsonTokenType.False => "bool",
            _ => reader.ValueSpan.IndexOfAny(".eE"u8) < 0 ? "int" : "float",
        };
        reader.Skip();
        var error = type is null ? "No data provided" : $"Invalid data. Expected a dictionary, but got {type}.";
        return RequestData.Empty with { Error = error };
    }

    /// <summary>
    /// Returns the text of the current token. Unlike <see cref="Utf8JsonReader.GetString"/>, this method accepts lone surrogates, so that
    /// the field's validation can report them.
    /// </summary>
    private static string GetText(ref Utf8JsonReader reader)
    {
        var text = Encoding.UTF8.GetString(reader.ValueSpan);
        return reader.ValueIsEscaped ? Unescape(text) : text;
    }

    /// <summary>Replaces the escape sequences of RFC 8259, section 7. The reader has already checked their syntax.</summary>
    private static string Unescape(ReadOnlySpan<char> rest)
    {
        var text = new StringBuilder(rest.Length);
        while (rest.IndexOf('\\') is >= 0 and var start)
        {
            var kind = rest[start + 1];
            var end = start + (kind == 'u' ? @"\u0000".Length : @"\n".Length);
            var character = kind switch
            {
                'u' => (char)ushort.Parse(rest[(start + 2)..end], NumberStyles.HexNumber, CultureInfo.InvariantCulture),
                'b' => '\b',
                'f' => '\f',
                'n' => '\n',
                'r' => '\r',
                't' => '\t',
                _ => kind,
            };
            text.Append(rest[..start]).Append(character);
            rest = rest[end..];
        }

        return text.Append(rest).ToString();
    }

    private static string Describe(JsonException exception)
    {
        var where = exception.Message.IndexOf(" LineNumber:", StringComparison.Ordinal);
        var what = (where < 0 ? exception.Message : exception.Message[..where]).TrimEnd('.');
        return $"{what}: line {exception.LineNumber + 1} column {exception.BytePositionInLine + 1}";
    }
}
