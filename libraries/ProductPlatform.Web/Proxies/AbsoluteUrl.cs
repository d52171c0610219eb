namespace ProductPlatform.Web.Proxies;

/// <summary>Creates URLs with scheme and host, for example for search engines and link previews.</summary>
public static class AbsoluteUrl
{
    /// <summary>Adds scheme and host to a path of this service. Other addresses don't change.</summary>
    public static string Create(HttpRequest request, string address)
    {
        var (scheme, host) = request.HttpContext.FindLinkAddress() is { } configured
            ? (configured.Scheme, new HostString(configured.Authority))
            : (request.Scheme, request.Host);
        return host.HasValue && address is ['/', .. var rest] && !rest.StartsWith('/')
            ? $"{scheme}://{host.ToUriComponent()}{address}"
            : address;
    }

    /// <summary>Allows caching of a response with absolute URLs for an hour, unless the host comes from the client.</summary>
    public static void SetCacheControl(HttpContext context) =>
        context.Response.Headers.CacheControl = context.HasPublicAddress() ? "public, max-age=3600" : "no-cache";
}
