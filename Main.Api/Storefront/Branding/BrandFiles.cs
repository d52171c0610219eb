using ProductPlatform.Catalogue;

namespace Main.Api.Storefront.Branding;

/// <summary>
/// The icon, the preview picture and the colors of the shop. The content security policy forbids inline styles, so the accent color has
/// its own files. They depend only on their address.
/// </summary>
internal static class BrandFiles
{
    internal const string DefaultPreview = "/shop/preview.png";

    private const string AccentPath = "/shop/accent";

    internal static void MapBrandFiles(this IEndpointRouteBuilder app)
    {
        app.MapGetAndHead(AccentPath + "/{digits}.css", (string digits, HttpResponse response) =>
                Serve(response, digits, "text/css", WriteStyles)
            )
            .ExcludeFromDescription();
        app.MapGetAndHead(AccentPath + "/{digits}.svg", (string digits, HttpResponse response) =>
                Serve(response, digits, "image/svg+xml", WriteIcon)
            )
            .ExcludeFromDescription();
    }

    internal static string? FindStyles(ShopIdentity shop) => shop.Accent is { } color ? $"{AccentPath}/{color[1..]}.css" : null;

    internal static string GetIcon(ShopIdentity shop) =>
        shop.Logo is { } logo
            ? $"{PictureName.Path}/{PictureName.SmallFile(logo.Picture)}"
            : $"{AccentPath}/{(shop.Accent ?? AccentColor.Default)[1..]}.svg";

    /// <summary>Returns the icon for the home screen of an iPhone, which doesn't show SVG.</summary>
    internal static string GetTouchIcon(ShopIdentity shop) => shop.Logo is null ? "/apple-touch-icon.png" : GetPreview(shop);

    /// <summary>Returns a raster picture, because link previews don't show SVG.</summary>
    internal static string GetPreview(ShopIdentity shop) =>
        shop.Logo is { } logo ? $"{PictureName.Path}/{PictureName.PreviewFile(logo.Picture)}" : DefaultPreview;

    private static IResult Serve(HttpResponse response, string digits, string mediaType, Func<string, string> write)
    {
        var color = $"#{digits}";
        if (!ShopIdentity.IsColor(color))
            return TypedResults.NotFound();

        response.Headers.CacheControl = "public, max-age=86400";
        return TypedResults.Text(write(color), mediaType);
    }

    private static string WriteStyles(string color) =>
        $$"""
            :root { --accent: {{AccentColor.ForLightPages(color)}}; --fill: {{AccentColor.ForButtons(color)}}; }
            @media screen and (prefers-color-scheme: dark) {
              :root:where(:not([data-theme=light])) { --accent: {{AccentColor.ForDarkPages(
                color
            )}}; --fill: var(--accent); --on-fill: var(--page); }
            }
            """;

    private static string WriteIcon(string color) =>
        $"""
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32">
              <rect width="32" height="32" rx="8" fill="{color}"/>
              <path d="M16 25.5 7.6 17a5.4 5.4 0 0 1 0-7.7 5.5 5.5 0 0 1 7.7 0l.7.8.7-.8a5.5 5.5 0 0 1 7.7 0 5.4 5.4 0 0 1 0 7.7z" fill="#fff"/>
              <circle cx="12" cy="13" r="1.8" fill="{color}"/>
            </svg>
            """;
}
