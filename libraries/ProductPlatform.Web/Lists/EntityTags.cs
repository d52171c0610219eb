using System.IO.Hashing;
using Microsoft.Net.Http.Headers;

namespace ProductPlatform.Web.Lists;

/// <summary>Creates and compares weak entity tags.</summary>
public static class EntityTags
{
    /// <summary>A tag only tells the versions of one address apart. A cryptographic hash would take 5 % of the time of a page.</summary>
    public static string Create(ReadOnlySpan<byte> body) => $"W/\"{Convert.ToHexStringLower(XxHash128.Hash(body))}\"";

    /// <summary>Whether the If-None-Match header of the request contains the tag.</summary>
    public static bool IsKnown(HttpRequest request, string tag)
    {
        var known = request.Headers.IfNoneMatch;
        if (known.Count == 0)
            return false;
        if (known.Count == 1 && string.Equals(known[0], tag, StringComparison.Ordinal))
            return true;

        var current = EntityTagHeaderValue.Parse(tag);
        return request
            .GetTypedHeaders()
            .IfNoneMatch.Any(other => other.Equals(EntityTagHeaderValue.Any) || other.Compare(current, useStrongComparison: false));
    }
}
