using ProductPlatform.Web.Proxies;

namespace ProductPlatform.Web;

/// <summary>
/// Detects requests that a page of another origin makes a browser send. Unlike an antiforgery token, this needs no cookie.
/// </summary>
public static class SameOrigin
{
    public static bool IsSender(HttpRequest request)
    {
        if (request.Headers["Sec-Fetch-Site"] is { Count: > 0 } site)
            return site == "same-origin" || site == "none";

        // Browsers send Sec-Fetch-Site only over HTTPS and to localhost. A request with neither header doesn't come from a page.
        if (request.Headers.Origin.Count == 0)
            return true;

        // Both schemes are accepted, because a proxy that ends TLS may not report the scheme.
        string[] own = [$"http://{request.Host}/", $"https://{request.Host}/", AbsoluteUrl.Create(request, "/")];
        return own.Contains($"{request.Headers.Origin}/", StringComparer.OrdinalIgnoreCase);
    }
}
