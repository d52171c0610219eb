using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.Net.Http.Headers;

namespace ProductPlatform.Web.Proxies;

/// <summary>
/// Redirects a browser to HTTPS if a trusted proxy reports plain HTTP. The proxy also reports that if TLS ends before it. Therefore, the
/// redirect marks the address, and a marked address is never redirected to HTTPS again.
/// </summary>
internal static class PlainHttp
{
    private const string Mark = "over-https";

    /// <summary>Some clients of these routes accept HTML, but don't follow a redirect to another scheme.</summary>
    private static readonly PathString[] ProgramPaths =
    [
        "/api",
        "/flask",
        "/storefront",
        "/pictures",
        "/openapi",
        "/internal",
        "/alive",
        "/health",
        "/metrics",
        "/ready",
    ];

    /// <summary>Returns the address to redirect to, or null. It removes the mark from a request that is served.</summary>
    /// <param name="origin">The public scheme and host.</param>
    internal static string? FindTarget(HttpRequest request, string origin)
    {
        var isPlain = !request.IsHttps && request.Headers.ContainsKey(ForwardedHeadersDefaults.XOriginalProtoHeaderName);
        if (RemoveMark(request))
            return request.IsHttps && IsPage(request) ? GetAddress(request, origin) : null;

        return isPlain && IsPage(request) && !MayHaveUsedHttps(request.Headers)
            ? $"{GetAddress(request, origin)}{(request.QueryString.HasValue ? '&' : '?')}{Mark}"
            : null;
    }

    private static string GetAddress(HttpRequest request, string origin) => $"{origin}{request.Path}{request.QueryString}";

    private static bool RemoveMark(HttpRequest request)
    {
        if (request.QueryString.Value is not { } query || !query.EndsWith(Mark, StringComparison.Ordinal))
            return false;
        if (query[..^Mark.Length] is not ([.., '&'] or "?"))
            return false;

        request.QueryString = new QueryString(query[..^(Mark.Length + 1)]);
        return true;
    }

    private static bool IsPage(HttpRequest request)
    {
        var path = new PathString($"/{request.Path.Value?.TrimStart('/')}");
        return (HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method))
            && Contains(request.Headers, HeaderNames.Accept, "text/html")
            && !Array.Exists(ProgramPaths, path.StartsWithSegments);
    }

    /// <summary>
    /// Browsers send <c>Sec-Fetch-Mode</c> only to secure addresses. A remaining <c>X-Forwarded-For</c> is that of an earlier proxy, and CDNs
    /// name the scheme that they have seen.
    /// </summary>
    private static bool MayHaveUsedHttps(IHeaderDictionary headers) =>
        headers.ContainsKey("Sec-Fetch-Mode")
        || headers.ContainsKey(ForwardedHeadersDefaults.XForwardedForHeaderName)
        || Contains(headers, "CF-Visitor", "https")
        || Contains(headers, "CloudFront-Forwarded-Proto", "https");

    private static bool Contains(IHeaderDictionary headers, string name, string text) =>
        headers[name].ToString().Contains(text, StringComparison.OrdinalIgnoreCase);
}
