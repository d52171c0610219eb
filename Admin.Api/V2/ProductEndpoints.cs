using System.ComponentModel.DataAnnotations;
using Admin.Api.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;
using ProductPlatform.Catalogue;
using ProductPlatform.Web.Versioned;

namespace Admin.Api.V2;

internal static class ProductEndpoints
{
    internal static void Map(RouteGroupBuilder api)
    {
        var products = api.MapGroup("/products").AddEndpointFilter(ReportSkuInUseAsync);
        products
            .MapGetAndHead("/", ListAsync)
            .WithName("listProductsV2")
            .WithSummary("List products")
            .WithDescription("Ordered by ID. Without `visible`, the list includes hidden products.")
            .ProducesValidationProblem();
        products
            .MapGetAndHead("/{id:int}", GetAsync)
            .WithName("getProductV2")
            .WithSummary("Get a product")
            .ProducesProblem(404)
            .DescribeEntityTag();
        products
            .MapPost("/", CreateAsync)
            .LimitWrites()
            .WithName("createProductV2")
            .WithSummary("Create a product")
            .ProducesValidationProblem()
            .ProducesProblem(409)
            .DescribeLocation();
        products
            .MapPatch("/{id:int}", PatchAsync)
            .LimitWrites()
            .WithName("changeProductV2")
            .WithSummary("Change some fields of a product")
            .Accepts<ProductPatchRequest>("application/merge-patch+json", CompactJson.MediaType)
            .ProducesValidationProblem()
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(412)
            .DescribeIfMatch();
        products
            .MapPut("/by-sku/{**sku}", PutAsync)
            .DecodeRouteValue("sku")
            .LimitWrites()
            .WithName("putProductBySku")
            .WithSummary("Create or replace a product by its SKU")
            .WithDescription("Safe to repeat: equal content makes no change. Absent fields are cleared, except `image` and `visible`.")
            .ProducesProblem(412)
            .DescribeIfMatch()
            .DescribeLocation();
        products
            .MapDelete("/{id:int}", DeleteAsync)
            .LimitWrites()
            .WithName("deleteProductV2")
            .WithSummary("Delete a product")
            .ProducesProblem(404)
            .ProducesProblem(412)
            .DescribeIfMatch();
    }

    private static async Task<Ok<Page<ProductResponse>>> ListAsync(
        AdminDbContext db,
        ProductTitles titles,
        [MaxLength(SearchText.MaxLength)] string? search,
        [Text(nameof(ProductRules.Category))] string? category,
        bool? visible,
        Cursor<int>? after,
        [Range(1, Paging.MaxLimit)] int limit = Paging.DefaultLimit,
        CancellationToken cancellationToken = default
    )
    {
        var lastId = after?.Position ?? 0;
        var products = db.Products.AsNoTracking().OrderBy(product => product.Id).Where(product => product.Id > lastId);
        if (TextRule.Clean(category) is { } name)
            products = products.Where(product => product.Category == name);
        if (visible == true)
            products = products.Where(product => product.HiddenAt == null);
        if (visible == false)
            products = products.Where(product => product.HiddenAt != null);

        var candidates = products.Select(product => product.Id);
        var matches = string.IsNullOrWhiteSpace(search) ? null : await titles.FindAsync(new TitleQuery(search), cancellationToken);
        var found = matches is null
            ? await candidates.Take(limit + 1).ToListAsync(cancellationToken)
            : await matches.TakeAsync(candidates, 0, limit + 1, cancellationToken);

        // The cursor comes from the IDs, so a product that is deleted between the two queries doesn't end the list.
        var (ids, next) = found.ToPage(limit, id => id, id => id);
        var rows = await products.Where(product => ids.Contains(product.Id)).ToListAsync(cancellationToken);
        return TypedResults.Ok(new Page<ProductResponse>(rows.ConvertAll(ProductResponse.From), next));
    }

    private static async Task<Results<Ok<ProductResponse>, StatusCodeHttpResult, ProblemHttpResult>> GetAsync(
        int id,
        HttpContext context,
        AdminDbContext db
    )
    {
        var product = await db.Products.AsNoTracking().SingleOrDefaultAsync(product => product.Id == id, context.RequestAborted);
        if (product is null)
            return Refuse(ProductChangeOutcome.NotFound);

        var response = Ok(context, product);
        return EntityTags.IsKnown(context.Request, context.Response.Headers.ETag!)
            ? TypedResults.StatusCode(StatusCodes.Status304NotModified)
            : response;
    }

    private static async Task<Created<ProductResponse>> CreateAsync(ProductRequest body, HttpContext context, ProductStore store)
    {
        var actor = TokenPolicy.GetActor(context);
        var product = await store.CreateAsync(
            body.ApplyTo(ProductStore.Blank),
            initialLikes: 0,
            actor,
            context.RequestAborted,
            isHidden: !body.Visible
        );
        return Created(context, product);
    }

    private static async Task<Results<Ok<ProductResponse>, ProblemHttpResult>> PatchAsync(
        int id,
        ProductPatchRequest body,
        HttpContext context,
        ProductStore store
    )
    {
        var update = new ProductUpdate(body.ApplyTo, body.IsHidden, TokenPolicy.GetActor(context));
        var change = await store.PatchAsync(id, update, ReadCondition(context.Request), context.RequestAborted);
        return change.Outcome == ProductChangeOutcome.Done ? Ok(context, change.Product!) : Refuse(change.Outcome);
    }

    private static async Task<Results<Ok<ProductResponse>, Created<ProductResponse>, ValidationProblem, ProblemHttpResult>> PutAsync(
        [Text(nameof(ProductRules.Sku))] string sku,
        ProductRequest body,
        HttpContext context,
        ProductStore store
    )
    {
        if (TextRule.Clean(sku) is not { } wanted)
            return RequestProblems.FromField(nameof(sku), "End the path with the SKU.");
        if (body.Sku is not null && Skus.GetKey(body.Sku) != Skus.GetKey(wanted))
            return RequestProblems.FromField(nameof(sku), "The SKU differs from the one in the path. To change a SKU, use PATCH.");

        var update = new ProductUpdate(Replace, body.IsHidden, TokenPolicy.GetActor(context));
        var change = await store.PutAsync(wanted, update, ReadCondition(context.Request), context.RequestAborted);
        return change.Outcome switch
        {
            ProductChangeOutcome.Created => Created(context, change.Product!),
            ProductChangeOutcome.Done => Ok(context, change.Product!),
            _ => Refuse(change.Outcome),
        };

        // As in an import, a product keeps its picture if none is supplied.
        ProductContent Replace(ProductContent current)
        {
            // Don't add fields to this list. Clients that don't know them would erase them.
            var cleared = current.Details with
            {
                Description = null,
                Price = null,
                Link = null,
                Category = null,
            };
            var content = body.ApplyTo(current with { Details = cleared });
            return content with { Details = content.Details with { Sku = body.Sku ?? current.Details.Sku ?? wanted } };
        }
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteAsync(int id, HttpContext context, ProductStore store)
    {
        var change = await store.DeleteIfAsync(id, ReadCondition(context.Request), TokenPolicy.GetActor(context), context.RequestAborted);
        return change.Outcome == ProductChangeOutcome.Done ? TypedResults.NoContent() : Refuse(change.Outcome);
    }

    private static Predicate<Product>? ReadCondition(HttpRequest request) =>
        request.Headers.IfMatch.Count == 0 ? null : product => !ProductTag.HasCondition(request) || ProductTag.Matches(request, product);

    private static Ok<ProductResponse> Ok(HttpContext context, Product product)
    {
        ProductTag.Set(context.Response, product);
        return TypedResults.Ok(ProductResponse.From(product));
    }

    private static Created<ProductResponse> Created(HttpContext context, Product product)
    {
        ProductTag.Set(context.Response, product);
        return TypedResults.Created($"{context.Request.PathBase}/api/v2/products/{product.Id}", ProductResponse.From(product));
    }

    private static ProblemHttpResult Refuse(ProductChangeOutcome outcome) =>
        outcome == ProductChangeOutcome.Stale
            ? TypedResults.Problem("The product has changed. Read it again.", statusCode: StatusCodes.Status412PreconditionFailed)
            : TypedResults.Problem("The product doesn't exist.", statusCode: StatusCodes.Status404NotFound);

    private static async ValueTask<object?> ReportSkuInUseAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        try
        {
            return await next(context);
        }
        catch (SkuInUseException exception)
        {
            return TypedResults.Problem(exception.Message, statusCode: StatusCodes.Status409Conflict);
        }
    }

    private static RouteHandlerBuilder LimitWrites(this RouteHandlerBuilder route) =>
        route.RequireRateLimiting(RateLimits.Writes).ProducesProblem(429).DescribeRetryAfter(429);

    private static RouteHandlerBuilder DescribeLocation(this RouteHandlerBuilder route) =>
        route.DescribeResponseHeader("Location", "The product's path.", "/api/v2/products/1", 201);
}
