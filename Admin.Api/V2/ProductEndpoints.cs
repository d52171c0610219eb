using System.ComponentModel.DataAnnotations;
using Admin.Api.OpenApi;
using Admin.Application.Products;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.OpenApi;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Searching;
using ProductPlatform.Web.Versioned;

namespace Admin.Api.V2;

internal static class ProductEndpoints
{
    private const string BySku = "/by-sku/{**sku}";

    internal static void Map(RouteGroupBuilder api)
    {
        var products = api.MapGroup("/products").AddEndpointFilter(ReportRefusalAsync);
        products
            .MapGetAndHead("/", ListAsync)
            .RefuseUnknownArguments()
            .WithName("listProductsV2")
            .WithSummary("List products")
            .WithDescription(
                "Ordered by ID. Without `visible`, the list includes hidden products. Repeat `attribute`, as in `attribute=Material:Teak`: a product needs one of the values for each name."
            )
            .ProducesValidationProblem();
        products
            .MapPost("/", CreateAsync)
            .LimitWrites()
            .WithName("createProductV2")
            .WithSummary("Create a product")
            .ProducesValidationProblem()
            .ProducesProblem(409)
            .ProducesProblem(422)
            .DescribeParameter(
                IdempotentCreation.Header,
                $"Up to {IdempotentCreation.MaxKeyLength} characters. For 7 days, the same token, key and body get the first product again. Another body gets 422.",
                "5d1f0c7e-8a43-4b6e-9f21-7c3a9e0b6d54",
                ParameterLocation.Header
            )
            .DescribeLocation();
        products
            .MapGetAndHead("/{id:int}", (int id, HttpContext context, AdminDbContext db) => GetAsync(id, context, db))
            .DescribeGet("getProductV2", "Get a product");
        products
            .MapPatch("/{id:int}", (int id, ProductPatchRequest body, HttpContext context, ProductOperations operations) =>
                PatchAsync(id, body, context, operations)
            )
            .LimitWrites()
            .DescribePatch("changeProductV2", "Change some fields of a product");
        products
            .MapDelete("/{id:int}", (int id, HttpContext context, ProductOperations operations) => DeleteAsync(id, context, operations))
            .LimitWrites()
            .DescribeDelete("deleteProductV2", "Delete a product");
        products
            .MapGetAndHead(BySku, (string sku, HttpContext context, AdminDbContext db) => GetAsync(ToKey(sku), context, db))
            .DecodeRouteValue("sku")
            .DescribeGet("getProductBySku", "Get a product by its SKU");
        products
            .MapPatch(BySku, (string sku, ProductPatchRequest body, HttpContext context, ProductOperations operations) =>
                PatchAsync(ToKey(sku), body, context, operations)
            )
            .DecodeRouteValue("sku")
            .LimitWrites()
            .DescribePatch("changeProductBySku", "Change some fields of a product by its SKU");
        products
            .MapPut(BySku, PutAsync)
            .DecodeRouteValue("sku")
            .LimitWrites()
            .WithName("putProductBySku")
            .WithSummary("Create or replace a product by its SKU")
            .WithDescription(
                "Safe to repeat: equal content makes no change. Absent fields are cleared, except `image`, `visible`, `gallery`, `soldOut`, `featured`, `formerPrice`, `reserved` and `attributes`."
            )
            .ProducesProblem(412)
            .DescribeIfMatch()
            .DescribeRequestHeader("If-None-Match", "Send * to only create the product. The status is 412 if the SKU exists.")
            .DescribeLocation();
        products
            .MapDelete(BySku, (string sku, HttpContext context, ProductOperations operations) =>
                DeleteAsync(ToKey(sku), context, operations)
            )
            .DecodeRouteValue("sku")
            .LimitWrites()
            .DescribeDelete("deleteProductBySku", "Delete a product by its SKU");
    }

    private static async Task<Results<Ok<Page<ProductResponse>>, ValidationProblem>> ListAsync(
        AdminDbContext db,
        ProductTitles titles,
        UsedAttributes attributes,
        [MaxLength(SearchText.MaxLength)] string? search,
        [Text(nameof(ProductMembers.Category))] string? category,
        string[]? attribute,
        bool? visible,
        Cursor<int>? after,
        [Range(1, Paging.MaxLimit)] int limit = Paging.DefaultLimit,
        CancellationToken cancellationToken = default
    )
    {
        if (AttributeFilter.Parse(attribute ?? []) is not { } filter)
            return RequestProblems.FromField(nameof(attribute), AttributeFilter.Rule);

        var lastId = after?.Position ?? 0;
        var products = db.Products.AsNoTracking().OrderBy(product => product.Id).Where(product => product.Id > lastId);
        if (TextRule.Clean(category) is { } name)
            products = products.InCategory(await db.Products.FindCategoryAsync(name, cancellationToken));
        if (!filter.IsEmpty)
            products = products.Matching(filter, await attributes.GetAsync(cancellationToken));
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
        ProductKey key,
        HttpContext context,
        AdminDbContext db
    )
    {
        var product = await key.Find(db.Products.AsNoTracking()).SingleOrDefaultAsync(context.RequestAborted);
        if (product is null)
            return Refuse(ProductChangeOutcome.NotFound, context);

        var response = Ok(context, product);
        return EntityTags.IsKnown(context.Request, context.Response.Headers.ETag!)
            ? TypedResults.StatusCode(StatusCodes.Status304NotModified)
            : response;
    }

    private static async Task<Results<Created<ProductResponse>, ProblemHttpResult>> CreateAsync(
        ProductRequest body,
        HttpContext context,
        ProductOperations operations
    )
    {
        var content = body.ApplyTo(ProductContent.Blank);
        return context.Request.Headers.TryGetValue(IdempotentCreation.Header, out var key)
            ? await IdempotentCreation.RunAsync(key.ToString(), content, body.IsHidden == true, context, operations)
            : await SaveNewAsync(content, body.IsHidden == true, context, operations);
    }

    private static async Task<Results<Ok<ProductResponse>, ProblemHttpResult>> PatchAsync(
        ProductKey key,
        ProductPatchRequest body,
        HttpContext context,
        ProductOperations operations
    )
    {
        var change = await UpdateAsync(key, body.ApplyTo, body.IsHidden, context, operations);
        return change.Outcome == ProductChangeOutcome.Done ? Ok(context, change.Product!) : Refuse(change.Outcome, context);
    }

    private static async Task<Results<Ok<ProductResponse>, Created<ProductResponse>, ValidationProblem, ProblemHttpResult>> PutAsync(
        [Text(nameof(ProductMembers.Sku))] string sku,
        ProductRequest body,
        HttpContext context,
        ProductOperations operations
    )
    {
        if (TextRule.Clean(sku) is not { } wanted)
            return RequestProblems.FromField(nameof(sku), "End the path with the SKU.");
        if (body.Sku is not null && SkuKeys.From(body.Sku) != SkuKeys.From(wanted))
            return RequestProblems.FromField(nameof(sku), "The SKU differs from the one in the path. To change a SKU, use PATCH.");

        ProductPatch replace = current => body.Replace(current, wanted);
        while (true)
        {
            var change = await UpdateAsync(ProductKey.FromSku(wanted), replace, body.IsHidden, context, operations);
            if (change.Outcome == ProductChangeOutcome.Done)
                return Ok(context, change.Product!);
            if (change.Outcome == ProductChangeOutcome.Stale || Preconditions.NeedProduct(context.Request))
                return Preconditions.Refuse(context.Request);

            try
            {
                return await SaveNewAsync(replace(ProductContent.Blank), body.IsHidden == true, context, operations);
            }
            catch (SkuInUseException)
            {
                // Another request has created the product in the meantime, so the next round replaces it.
            }
        }
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteAsync(
        ProductKey key,
        HttpContext context,
        ProductOperations operations
    )
    {
        var change = await operations.DeleteAsync(
            TokenPolicy.GetActor(context),
            key,
            Preconditions.From(context.Request),
            context.RequestAborted
        );
        return change.Outcome == ProductChangeOutcome.Done ? TypedResults.NoContent() : Refuse(change.Outcome, context);
    }

    private static async Task<Created<ProductResponse>> SaveNewAsync(
        ProductContent content,
        bool isHidden,
        HttpContext context,
        ProductOperations operations
    )
    {
        var product = await operations.CreateAsync(
            TokenPolicy.GetActor(context),
            content,
            initialLikes: 0,
            isHidden,
            context.RequestAborted
        );
        return CreatedProduct.From(product).ToResult(context);
    }

    private static Task<ProductChange> UpdateAsync(
        ProductKey key,
        ProductPatch patch,
        bool? isHidden,
        HttpContext context,
        ProductOperations operations
    )
    {
        var editing = new ProductEditing(patch, isHidden, Preconditions.From(context.Request)) { SkipsUnchanged = true };
        return operations.UpdateAsync(TokenPolicy.GetActor(context), key, editing, context.RequestAborted);
    }

    private static ProductKey ToKey(string sku) => ProductKey.FromSku(TextRule.Clean(sku) ?? "");

    private static Ok<ProductResponse> Ok(HttpContext context, Product product)
    {
        ProductTag.Set(context.Response, product);
        return TypedResults.Ok(ProductResponse.From(product));
    }

    private static ProblemHttpResult Refuse(ProductChangeOutcome outcome, HttpContext context) =>
        outcome == ProductChangeOutcome.Stale
            ? Preconditions.Refuse(context.Request)
            : TypedResults.Problem("The product doesn't exist.", statusCode: StatusCodes.Status404NotFound);

    private static async ValueTask<object?> ReportRefusalAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        try
        {
            return await next(context);
        }
        catch (SkuInUseException exception)
        {
            return TypedResults.Problem(exception.Message, statusCode: StatusCodes.Status409Conflict);
        }
        catch (InvalidAttributesException exception)
        {
            return RequestProblems.FromField("attributes", exception.Message);
        }
        catch (UnsetFieldsException exception)
        {
            return RequestProblems.FromField("body", exception.Message);
        }
    }
}
