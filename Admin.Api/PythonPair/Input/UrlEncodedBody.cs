using System.Net;

namespace Admin.Api.PythonPair.Input;

/// <summary>Reads a URL-encoded form. As in the Python service, invalid bytes become replacement characters.</summary>
internal static class UrlEncodedBody
{
    internal static RequestData Read(byte[] body, Encoding encoding)
    {
        var fields = new Dictionary<string, FieldValue>(StringComparer.Ordinal);
        // Latin-1 maps each byte to one character.
        foreach (var pair in Encoding.Latin1.GetString(body).Split('&', StringSplitOptions.RemoveEmptyEntries))
        {
            var parts = pair.Split('=', 2);
            fields[Decode(parts[0], encoding)] = new(FieldKind.Text, parts.Length > 1 ? Decode(parts[1], encoding) : "");
        }

        return new RequestData(fields, IsForm: true);
    }

    private static string Decode(string text, Encoding encoding) =>
        encoding.GetString(WebUtility.UrlDecodeToBytes(Encoding.Latin1.GetBytes(text), 0, text.Length) ?? []);
}
