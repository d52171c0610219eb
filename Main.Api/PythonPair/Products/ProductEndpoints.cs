using Main.Api.Http;

namespace Main.Api.PythonPair.Products;

internal static class ProductEndpoints
{
    internal static void AddProducts(this WebApplicationBuilder builder) => builder.Services.AddSingleton<ProductList>();

    internal static void MapProducts(this IEndpointRouteBuilder app) =>
        app.MapGetAndHead("/flask/api/products", ListAsync)
            .WithName("listProducts")
            .WithTags("Products")
            .WithSummary("List products")
            .Produces<IEnumerable<ProductBody>>()
            .Produces<ApiError>(400, CompactJson.ProblemMediaType)
            .WithMetadata(
                new CachedListSource(
                    static context => context.RequestServices.GetRequiredService<ProductList>().GetAsync(CancellationToken.None),
                    "Origin"
                )
            )
            .DescribePage()
            .DescribeEntityTag()
            .DescribeExample(200, new[] { new ProductBody(1, "/pictures/teapot.svg", "Teapot") });

    private static async Task ListAsync(HttpContext context, MainDbContext db, ProductList list)
    {
        if (!context.Request.QueryString.HasValue && await context.GetCachedListAsync() is { } cached)
        {
            await context.SendCachedListAsync(cached);
            return;
        }

        var page = PageQuery.Read(context.Request.Query, out var errors);
        if (errors.Count > 0)
        {
            await ApiErrors.Create(StatusCodes.Status400BadRequest, "The query is not valid.", errors).ExecuteAsync(context);
            return;
        }

        await (page.Limit is { } limit ? SendPageAsync(context, db, page, limit) : SendAllAsync(context, db, list, page.After));
    }

    private static async Task SendPageAsync(HttpContext context, MainDbContext db, PageQuery page, int limit)
    {
        var rows = await ProductBody.After(db, page.After).Take(limit + 1).ToListAsync(context.RequestAborted);
        page.RemoveExtraRow(context, rows, row => row.Id);
        var body = CompactJson.SerializeRows(rows);
        if (!IsKnown(context, EntityTags.Create(body.Span)))
            await CompactJson.SendAsync(context, body);
    }

    private static async Task SendAllAsync(HttpContext context, MainDbContext db, ProductList list, int after)
    {
        // Read the tag before the rows. If a product changes in between, the client gets the newer list with the older tag and
        // downloads the list again with its next request.
        if (IsKnown(context, await list.ReadTagAsync()))
            return;

        var rows = HttpMethods.IsHead(context.Request.Method)
            ? ProductBody.After(db, after).Take(1).AsAsyncEnumerable()
            : RowPages.ReadAsync(last => ProductBody.After(db, last), row => row.Id, after, context.RequestAborted);
        await new JsonRows<ProductBody>(rows).ExecuteAsync(context);
    }

    /// <summary>Sets the entity tag. If the client already has this version, also sets status 304.</summary>
    private static bool IsKnown(HttpContext context, string tag)
    {
        context.Response.Headers.ETag = tag;
        if (!EntityTags.IsKnown(context.Request, tag))
            return false;

        context.Response.StatusCode = StatusCodes.Status304NotModified;
        return true;
    }
}
