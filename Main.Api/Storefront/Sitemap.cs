using Main.Api.Catalogue;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

/// <summary>Serves robots.txt and the sitemaps. Each numbered sitemap has the products in a range of IDs, which limits its size.</summary>
/// <remarks>A sitemap covers only its own folder, so the index lists those at the root.</remarks>
internal static class Sitemap
{
    /// <summary>The maximum number of URLs in a sitemap (sitemaps.org).</summary>
    private const int Size = 50_000;

    /// <summary>Leaves room for the other pages in the same sitemap.</summary>
    private const int MaxCategories = Size - 100;

    private const string PagesPath = "/sitemap-pages.xml";

    internal static void MapSitemap(this IEndpointRouteBuilder app)
    {
        app.MapGetAndHead("/robots.txt", WriteRobotsAsync).ExcludeFromDescription();
        app.MapGetAndHead("/sitemap.xml", ListAsync).ExcludeFromDescription();
        app.MapGetAndHead(PagesPath, GetPagesAsync).ExcludeFromDescription();
        app.MapGetAndHead("/sitemap-{number:int:min(1)}.xml", GetAsync).ExcludeFromDescription();
        app.MapGetAndHead("/sitemap/{number:int:min(1)}.xml", GetAsync).ExcludeFromDescription();
    }

    private static Task WriteRobotsAsync(HttpContext context)
    {
        AbsoluteUrl.SetCacheControl(context);
        context.Response.ContentType = "text/plain; charset=utf-8";
        return HttpMethods.IsHead(context.Request.Method)
            ? Task.CompletedTask
            : context.Response.WriteAsync(
                $"""
                User-agent: *
                Disallow: /flask/
                Disallow: /openapi/
                Disallow: /scalar/
                Disallow: /visits
                Disallow: /*?q=

                Sitemap: {AbsoluteUrl.Create(context.Request, "/sitemap.xml")}

                """,
                context.RequestAborted
            );
    }

    private static async Task<SitemapFile> ListAsync(MainDbContext db, CancellationToken cancellationToken)
    {
        List<string> paths = [PagesPath];
        for (var last = 0; await FindFirstAfterAsync(db, last, cancellationToken) is { } id; )
        {
            var number = ((id - 1) / Size) + 1;
            paths.Add($"/sitemap-{number}.xml");
            last = GetLastId(number);
        }

        return new SitemapFile("sitemapindex", "sitemap", paths.ToAsyncEnumerable());
    }

    private static async Task<SitemapFile> GetPagesAsync(HttpContext context, CatalogueReader catalogue)
    {
        var reading = await catalogue.GetAsync(context);
        var categories = reading.Snapshot.Categories.Arrange(reading.Identity);
        List<string> paths = ["/", .. categories.Take(MaxCategories).Select(category => CatalogueQuery.From(category.Name).GetUrl())];
        paths.AddRange(reading.Shop.Pages.Select(page => TextPage.GetPath(page.Slug)));
        return new SitemapFile("urlset", "url", paths.ToAsyncEnumerable());
    }

    private static async Task<IResult> GetAsync(int number, MainDbContext db, CancellationToken cancellationToken)
    {
        var last = GetLastId(number);
        var before = (int)Math.Min((number - 1L) * Size, int.MaxValue);
        return await FindFirstAfterAsync(db, before, cancellationToken) <= last
            ? new SitemapFile("urlset", "url", ReadPathsAsync(db, before, last, cancellationToken))
            : TypedResults.NotFound();
    }

    private static int GetLastId(int number) => (int)Math.Min((long)number * Size, int.MaxValue);

    private static Task<int?> FindFirstAfterAsync(MainDbContext db, int id, CancellationToken cancellationToken) =>
        After(db, id).Select(product => (int?)product).FirstOrDefaultAsync(cancellationToken);

    private static IAsyncEnumerable<string> ReadPathsAsync(MainDbContext db, int before, int last, CancellationToken cancellationToken) =>
        RowPages
            .ReadAsync(after => After(db, after).Where(id => id <= last), id => id, before, cancellationToken)
            .Select(id => $"/products/{id}");

    private static IQueryable<int> After(MainDbContext db, int id) => db.ProductsAfter(id).Select(product => product.Id);
}
