using Main.Api.Catalogue;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Main.Api.Likes;

/// <param name="Stamp">The value of the cookie that confirms the cached hearts; null if the browser is no visitor.</param>
/// <param name="Products">The liked products that are in the shop.</param>
/// <param name="Catalogue">The fingerprint of the shop's products, which each page has too.</param>
internal sealed record CachedHearts(string? Stamp, IReadOnlyCollection<int> Products, string Catalogue);

/// <summary>Provides the hearts that a browser adds to the shared pages.</summary>
internal static class HeartEndpoints
{
    internal static void MapHearts(this IEndpointRouteBuilder app)
    {
        app.MapGetAndHead("/hearts", GetCopyAsync).ExcludeFromDescription();
        app.MapGetAndHead("/hearts.css", GetStylesAsync).ExcludeFromDescription();
    }

    private static async Task<Ok<CachedHearts>> GetCopyAsync(HttpContext context, Hearts hearts, CatalogueReader catalogue)
    {
        var fingerprint = (await catalogue.GetAsync(context)).Fingerprint;
        var products = await ReadAsync(context, hearts);
        if (HeartCookies.MayHaveLikes(context))
            return TypedResults.Ok(new CachedHearts(HeartCookies.MarkCopy(context.Response), products, fingerprint));

        HeartCookies.DiscardCopy(context);
        return TypedResults.Ok(new CachedHearts(null, products, fingerprint));
    }

    /// <summary>For a visitor who has turned off JavaScript: fills the hearts of this shared page, and makes the server render the next ones.</summary>
    private static async Task<ContentHttpResult> GetStylesAsync(HttpContext context, Hearts hearts)
    {
        HeartCookies.DiscardCopy(context);
        var rules = (await ReadAsync(context, hearts)).Select(id =>
            $".like[data-like='/products/{id}'] button svg {{ fill: var(--heart); }}"
        );
        return TypedResults.Text(string.Join('\n', rules), "text/css");
    }

    private static Task<List<int>> ReadAsync(HttpContext context, Hearts hearts)
    {
        // Another origin could otherwise load the styles and find out which products they match.
        context.Response.Headers["Cross-Origin-Resource-Policy"] = "same-origin";
        return hearts.ListAsync(context);
    }
}
