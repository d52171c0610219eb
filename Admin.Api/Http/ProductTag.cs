using Microsoft.Net.Http.Headers;

namespace Admin.Api.Http;

/// <summary>
/// The entity tag of a product, <c>"version-likes"</c>. Updates compare only the version, because a popular product constantly gets new
/// likes and could never be edited.
/// </summary>
internal static class ProductTag
{
    internal static string Create(Product product) => $"\"{product.Version}-{product.Likes}\"";

    internal static void Set(HttpResponse response, Product product) => response.Headers.ETag = Create(product);

    /// <summary>Whether the request has an <c>If-Match</c> header that requires certain versions.</summary>
    internal static bool HasCondition(HttpRequest request) =>
        request.Headers.IfMatch is { Count: > 0 } condition && condition.ToString().Trim() != "*";

    internal static bool Matches(HttpRequest request, Product product) =>
        request.GetTypedHeaders().IfMatch.Any(tag => !tag.IsWeak && ParseVersion(tag) == product.Version);

    /// <summary>Returns null if the tag is not one of a product.</summary>
    private static long? ParseVersion(EntityTagHeaderValue tag) =>
        tag.Tag.ToString().Trim('"').Split('-') is [var version, var likes]
        && ulong.TryParse(likes, NumberStyles.None, CultureInfo.InvariantCulture, out _)
        && long.TryParse(version, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;
}
