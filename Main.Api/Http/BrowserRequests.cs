namespace Main.Api.Http;

/// <summary>Tells requests for the shop's pages from those for the APIs.</summary>
internal static class BrowserRequests
{
    private static readonly PathString[] ApiPaths =
    [
        "/flask",
        "/storefront",
        "/openapi",
        "/scalar",
        "/alive",
        "/health",
        "/metrics",
        "/ready",
    ];

    internal static bool IsPage(HttpContext context) => !ApiPaths.Any(path => context.Request.Path.StartsWithSegments(path));

    internal static bool WantsPage(HttpContext context) =>
        IsPage(context)
        && context.Request.GetTypedHeaders().Accept.Any(range => range.MediaType.Equals("text/html", StringComparison.OrdinalIgnoreCase));
}
