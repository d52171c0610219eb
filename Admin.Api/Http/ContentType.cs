using Microsoft.Net.Http.Headers;

namespace Admin.Api.Http;

/// <summary>The content type of a request. Invalid parameters are ignored.</summary>
internal sealed record ContentType(string MediaType, Encoding Encoding, string? Boundary)
{
    internal static ContentType Parse(string? header)
    {
        if (!MediaTypeHeaderValue.TryParse(header, out var parsed))
            return new ContentType((header ?? "").Split(';')[0].Trim(), Encoding.UTF8, null);

        var boundary = HeaderUtilities.RemoveQuotes(parsed.Boundary);
        return new ContentType(
            parsed.MediaType.ToString(),
            Find(HeaderUtilities.RemoveQuotes(parsed.Charset).ToString()) ?? Encoding.UTF8,
            boundary.HasValue ? boundary.ToString() : null
        );
    }

    /// <summary>Returns whether this type fits <paramref name="mediaType"/>. As in the Python service, it can have wildcards.</summary>
    internal bool Matches(string mediaType)
    {
        var (ours, theirs) = (mediaType.Split('/'), MediaType.Split('/'));
        return theirs.Length == 2
            && ours.Zip(theirs).All(part => part.Second == "*" || part.First.Equals(part.Second, StringComparison.OrdinalIgnoreCase));
    }

    private static Encoding? Find(string charset)
    {
        if (charset.Length == 0)
            return null;

        try
        {
            return CodePagesEncodingProvider.Instance.GetEncoding(charset) ?? Encoding.GetEncoding(charset);
        }
        catch (Exception exception) when (exception is ArgumentException or NotSupportedException)
        {
            return null;
        }
    }
}
