using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Net.Http.Headers;

namespace Admin.Api.PythonPair.Input;

/// <summary>Reads the text fields of a multipart form. A file makes its field invalid.</summary>
internal static class MultipartBody
{
    private const int MaxBoundaryLength = 200;

    internal static async Task<RequestData> ReadAsync(byte[] body, string? boundary, Encoding encoding, CancellationToken cancellationToken)
    {
        if (boundary is not { Length: > 0 and <= MaxBoundaryLength })
            throw new ApiException($"Multipart form parse error - Invalid boundary in multipart: {boundary ?? "None"}");

        var fields = new Dictionary<string, FieldValue>(StringComparer.Ordinal);
        var files = new List<string>();
        try
        {
            var reader = new MultipartReader(boundary, new MemoryStream(body, writable: false));
            while (await reader.ReadNextSectionAsync(cancellationToken) is { } section)
            {
                if (!ContentDispositionHeaderValue.TryParse(section.ContentDisposition, out var disposition) || !disposition.Name.HasValue)
                    continue;

                var name = HeaderUtilities.RemoveQuotes(disposition.Name).ToString();
                if (disposition.FileName.HasValue || disposition.FileNameStar.HasValue)
                    files.Add(name);
                else
                    fields[name] = new(FieldKind.Text, encoding.GetString(await ReadBytesAsync(section, cancellationToken)));
            }
        }
        catch (Exception exception) when (exception is IOException or InvalidDataException)
        {
            throw new ApiException($"Multipart form parse error - {exception.Message}");
        }

        foreach (var name in files)
            fields[name] = FieldValue.Other;
        return new RequestData(fields, IsForm: true);
    }

    /// <summary>Returns the bytes of a part, decoded if they are base64. As in the Python service, invalid base64 is accepted.</summary>
    private static async Task<byte[]> ReadBytesAsync(MultipartSection part, CancellationToken cancellationToken)
    {
        using var bytes = new MemoryStream();
        await part.Body.CopyToAsync(bytes, cancellationToken);
        var isBase64 =
            part.Headers?.GetValueOrDefault("Content-Transfer-Encoding")
                .ToString()
                .Trim()
                .Equals("base64", StringComparison.OrdinalIgnoreCase) == true;
        return isBase64 ? FromBase64(bytes.ToArray()) : bytes.ToArray();
    }

    private static byte[] FromBase64(byte[] text)
    {
        var characters = text.Select(code => (char)code)
            .Where(character => char.IsAsciiLetterOrDigit(character) || character is '+' or '/' or '=')
            .ToArray();
        var bytes = new byte[characters.Length];
        return Convert.TryFromBase64Chars(characters, bytes, out var length) ? bytes[..length] : text;
    }
}
