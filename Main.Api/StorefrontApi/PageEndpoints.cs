using Main.Api.Catalogue;
using Main.Api.Storefront.Caching;
using Microsoft.AspNetCore.Http.HttpResults;
using ProductPlatform.Catalogue;
using ProductPlatform.Web.Versioned;

namespace Main.Api.StorefrontApi;

/// <param name="Text">Markdown, as the owner wrote it. Render it without raw HTML and script links.</param>
/// <param name="FooterOnly">Whether only the footer links the page, and not the header too.</param>
internal sealed record TextPageResponse(string Slug, string Title, string Text, bool FooterOnly)
{
    internal static TextPageResponse From(TextPage page) => new(page.Slug, page.Title, page.Text, page.IsFooterOnly);
}

internal static class PageEndpoints
{
    internal static void Map(RouteGroupBuilder api)
    {
        var pages = api.MapGroup("/pages").WithTags("Storefront").WithMetadata(new SharedResponseAttribute { IsPage = false });
        pages.MapGetAndHead("", ListAsync).WithName("listPages").WithSummary("List the text pages");
        pages.MapGetAndHead("/{slug}", GetAsync).WithName("getPage").WithSummary("Get a text page").ProducesProblem(404);
    }

    private static async Task<Ok<Page<TextPageResponse>>> ListAsync(
        HttpContext context,
        MainDbContext db,
        CatalogueReader catalogue,
        CancellationToken cancellationToken
    )
    {
        var ids = (await catalogue.GetAsync(context)).Shop.Pages.Select(page => page.Id).ToList();
        var pages = await db.Pages.AsNoTracking().Where(page => ids.Contains(page.Id) && page.Slug != null).ToListAsync(cancellationToken);
        var ordered = OwnOrder.Apply(pages, ids, page => page.Id);
        return TypedResults.Ok(new Page<TextPageResponse>(ordered.ConvertAll(page => TextPageResponse.From(page.Content!)), null));
    }

    private static async Task<Results<Ok<TextPageResponse>, ProblemHttpResult>> GetAsync(
        string slug,
        HttpContext context,
        MainDbContext db,
        CatalogueReader catalogue,
        CancellationToken cancellationToken
    ) =>
        await (await catalogue.GetAsync(context)).Shop.FindPageAsync(db, slug, cancellationToken) is { Content: { } page }
            ? TypedResults.Ok(TextPageResponse.From(page))
            : TypedResults.Problem("The shop has no page with this slug.", statusCode: StatusCodes.Status404NotFound);
}
