using System.Security.Cryptography;

namespace Main.Api.Likes;

/// <summary>
/// Decides who adds a visitor's hearts to a page. The cookie <c>hearts</c> means that the page's script has them in its cache, so the
/// visitor gets the shared page. Without it, the server renders a page with the hearts. The files in deploy/nginx have the same rule.
/// </summary>
internal static class HeartCookies
{
    internal const string Service = "shop";
    internal const string Cache = "hearts";

    /// <summary>The cookie with the outcome of a submitted form.</summary>
    internal const string Message = "message";

    private static readonly TimeSpan MaxCacheAge = TimeSpan.FromDays(7);

    /// <summary>Reads the cookies by their names in the browser. Call it before <see cref="OwnCookies"/> renames them.</summary>
    internal static bool NeedsOwnPage(HttpRequest request)
    {
        var cookies = request.Headers.Cookie.ToString();
        var hasLikes = Has($"{VisitorCookie.Name}-{Service}") || Has($"{UnsignedHearts.Cookie}-{Service}");
        return Has($"{Message}-{Service}") || (hasLikes && !Has($"{Cache}-{Service}"));

        bool Has(string name) => cookies.Contains(name, StringComparison.Ordinal);
    }

    /// <summary>Whether the request has a cookie that can stand for likes. The request for a shared page has none.</summary>
    internal static bool MayHaveLikes(HttpContext context) =>
        context.CookieNames() is { } names
        && (names.ReadOfAnyPlatform(VisitorCookie.Name).Any() || names.ReadOfAnyPlatform(UnsignedHearts.Cookie).Any());

    /// <summary>Sets the cookie, and returns its value. The script reads the cookie to check that its cache is still current.</summary>
    internal static string MarkCopy(HttpResponse response)
    {
        var stamp = RandomNumberGenerator.GetHexString(16);
        response.Cookies.Append(Cache, stamp, new CookieOptions { SameSite = SameSiteMode.Lax, MaxAge = MaxCacheAge });
        return stamp;
    }

    /// <summary>Deletes the cookie, also on an error response, for which the framework clears the headers.</summary>
    internal static void DiscardCopy(HttpContext context)
    {
        if (!context.Request.Cookies.ContainsKey(Cache))
            return;

        context.Response.OnStarting(() =>
        {
            context.Response.Cookies.Delete(Cache);
            return Task.CompletedTask;
        });
    }
}
