using Admin.Api.OpenApi;
using Admin.Api.PythonPair.Input;
using Admin.Application.Products;
using ProductPlatform.Catalogue;

namespace Admin.Api.PythonPair.Products;

internal static class ProductEndpoints
{
    private static readonly ApiError NotFound = new(StatusCodes.Status404NotFound, "Product not found", Key: "error");
    private static readonly ApiError Stale = new(StatusCodes.Status412PreconditionFailed, "The product has changed since you read it.");
    private static readonly ProductBody Example = new(1, "Teapot", "/pictures/teapot.svg", 3);

    internal static void AddProducts(this WebApplicationBuilder builder) => builder.Services.AddSingleton<ProductList>();

    internal static void MapProducts(this IEndpointRouteBuilder app)
    {
        var products = app.MapGroup("/api/products").WithTags("Products");
        products
            .MapGetAndHead("/", ListAsync)
            .AcceptReadToken()
            .WithName("listProducts")
            .WithSummary("List products")
            .Produces<IEnumerable<ProductBody>>()
            .Produces<Dictionary<string, string[]>>(400)
            .WithMetadata(new CachedListSource(GetListAsync, "Accept, Authorization, Origin"))
            .DescribePage()
            .DescribeParameter("search", "Only titles with all of these words, or with a phrase in quotation marks.")
            .DescribeParameter(
                "visible",
                "Only products that the shop shows, or only hidden ones. Without it, the list contains both.",
                true
            )
            .DescribeEntityTag("Identifies the current state of the whole list. Parts of the list and very long lists have no entity tag.")
            .DescribeExample(200, new[] { Example });
        products
            .MapGetAndHead("/{id}", (string id, HttpContext context, AdminDbContext db) => GetAsync(id, context, db, ProductBody.From))
            .AcceptReadToken()
            .WithName("getProduct")
            .WithSummary("Get a product")
            .ProducesExample(200, Example)
            .Produces<ErrorBody>(404)
            .DescribeEntityTag();
        products.Map("/{id}", RejectMethod).ExcludeFromDescription();
        products
            .MapPost("/", CreateAsync)
            .RequireWriteAccess(AnonymousRight.WriteAsPythonClient)
            .WithName("createProduct")
            .WithSummary("Create a product")
            .ProducesExample(201, Example)
            .DescribeBody(new NewProduct(Example.Title, Example.Image) { Likes = (long)Example.Likes })
            .DescribeResponseHeader("ETag", "Identifies the current state of the product.", "\"1-3\"", 201)
            .DescribeResponseHeader("Location", "The product's path.", "/api/products/1", 201);
        products
            .MapPut("/{id}", UpdateAsync)
            .RequireWriteAccess(AnonymousRight.WriteAsPythonClient)
            .WithName("changeProduct")
            .WithSummary("Change a product")
            .ProducesExample(202, Example)
            .DescribeBody(new ProductChanges(Example.Title, Example.Image))
            .DescribeCondition()
            .DescribeResponseHeader("ETag", "Identifies the current state of the product.", "\"2-3\"", 202);
        products
            .MapDelete("/{id}", DeleteAsync)
            .RequireWriteAccess(AnonymousRight.WriteAsPythonClient)
            .WithName("deleteProduct")
            .WithSummary("Delete a product")
            .Produces(204)
            .DescribeCondition();
        products.MapVisibility();
    }

    private static ValueTask<CachedList?> GetListAsync(HttpContext context)
    {
        var list = context.RequestServices.GetRequiredService<ProductList>();
        return HiddenProductAccess.IsGranted(context) ? list.GetAsync() : list.GetVisibleAsync();
    }

    private static async Task<IResult> ListAsync(HttpContext context, AdminDbContext db, TitlesWithoutDetails titles)
    {
        if (!context.Request.QueryString.HasValue && await context.GetCachedListAsync() is { } cached)
        {
            await context.SendCachedListAsync(cached);
            return TypedResults.Empty;
        }

        var page = PageQuery.Read(context.Request.Query, out var errors);
        var visible = context.Request.Query["visible"].LastOrDefault();
        var isVisible = BooleanField.Parse(visible);
        if (visible is not null && isVisible is null)
            errors["visible"] = [DjangoMessages.NotBoolean];
        var search = context.Request.Query["search"].LastOrDefault()?.Trim() ?? "";
        if (search.Length > SearchText.MaxLength)
            errors["search"] = [DjangoMessages.TooLong(SearchText.MaxLength)];
        if (errors.Count > 0)
            return ApiError.FromFields(errors);

        if (!HiddenProductAccess.IsGranted(context))
        {
            if (isVisible == false)
                return TokenErrors.Missing(context);
            isVisible = true;
        }

        var aborted = context.RequestAborted;
        var found =
            search.Length == 0
                ? null
                : ProductBody.ReadAsync(db, await titles.FindAsync(new TitleQuery(search), aborted), page, isVisible, aborted);
        if (page.Limit is not { } limit)
        {
            var all = RowPages.ReadAsync(last => ProductBody.After(db, last, isVisible), row => row.Id, page.After, aborted);
            return new JsonRows<ProductBody>(found ?? all);
        }

        var rows = found is null
            ? await ProductBody.After(db, page.After, isVisible).Take(limit + 1).ToListAsync(aborted)
            : await found.Take(limit + 1).ToListAsync(aborted);
        page.RemoveExtraRow(context, rows, row => row.Id);
        return new CompactJsonResult<List<ProductBody>>(rows);
    }

    /// <summary>Returns a product with its entity tag, or 304 if the client has it already.</summary>
    internal static async Task<IResult> GetAsync<TBody>(string id, HttpContext context, AdminDbContext db, Func<Product, TBody> createBody)
    {
        if (await FindAsync(id, context, db) is not { } product)
            return NotFound;

        ProductTag.Set(context.Response, product);
        return EntityTags.IsKnown(context.Request, context.Response.Headers.ETag!)
            ? TypedResults.StatusCode(StatusCodes.Status304NotModified)
            : new CompactJsonResult<TBody>(createBody(product));
    }

    private static async Task<IResult> CreateAsync(HttpContext context, ProductOperations operations, CancellationToken cancellationToken)
    {
        var input = await ProductInput.ReadAsync(context.Request, withLikes: true, cancellationToken);
        var content = input.ApplyTo(ProductContent.Empty);
        var product = await operations.CreateAsync(TokenPolicy.GetActor(context), content, input.Likes, isHidden: false, cancellationToken);
        ProductTag.Set(context.Response, product);
        context.Response.Headers.Location = $"{context.Request.PathBase}/api/products/{product.Id}";
        return new CompactJsonResult<ProductBody>(ProductBody.From(product), StatusCodes.Status201Created);
    }

    private static async Task<IResult> UpdateAsync(string id, HttpContext context, AdminDbContext db, ProductOperations operations)
    {
        // As in the Python service, check first whether the product exists, then the client's condition, then the body.
        var (key, condition) = await FindForChangeAsync(id, context, db);
        var input = await ProductInput.ReadAsync(context.Request, withLikes: false, context.RequestAborted);
        var editing = new ProductEditing(input.ApplyTo, IsHidden: null, condition);
        var product = GetChanged(await operations.UpdateAsync(TokenPolicy.GetActor(context), key, editing, context.RequestAborted));
        ProductTag.Set(context.Response, product);
        return new CompactJsonResult<ProductBody>(ProductBody.From(product), StatusCodes.Status202Accepted);
    }

    private static async Task<IResult> DeleteAsync(string id, HttpContext context, AdminDbContext db, ProductOperations operations)
    {
        var (key, condition) = await FindForChangeAsync(id, context, db);
        GetChanged(await operations.DeleteAsync(TokenPolicy.GetActor(context), key, condition, context.RequestAborted));
        return TypedResults.NoContent();
    }

    /// <summary>Handles unsupported methods: status 404 for an invalid ID, otherwise 405.</summary>
    private static IResult RejectMethod(string id, HttpResponse response)
    {
        if (ToId(id) is null)
            return NotFound;

        response.Headers.Allow = "DELETE, GET, HEAD, PUT";
        return TypedResults.StatusCode(StatusCodes.Status405MethodNotAllowed);
    }

    /// <summary>Returns the ID of a product, and the condition of the client, if it has one.</summary>
    /// <exception cref="ApiException">The product doesn't exist, or it has another version.</exception>
    internal static async Task<(int Id, Predicate<Product>? Condition)> FindForChangeAsync(
        string id,
        HttpContext context,
        AdminDbContext db
    )
    {
        var product = await FindAsync(id, context, db) ?? throw new ApiException(NotFound);
        if (!ProductTag.HasCondition(context.Request))
            return (product.Id, null);

        return ProductTag.Matches(context.Request, product)
            ? (product.Id, ProductStore.HasVersion(product.Version))
            : throw new ApiException(Stale);
    }

    /// <exception cref="ApiException">Another request has changed or deleted the product first.</exception>
    internal static Product GetChanged(ProductChange change) =>
        change.Outcome == ProductChangeOutcome.Stale ? throw new ApiException(Stale) : change.Product ?? throw new ApiException(NotFound);

    private static async Task<Product?> FindAsync(string id, HttpContext context, AdminDbContext db)
    {
        if (ToId(id) is not { } key)
            return null;

        var found = await db.Products.AsNoTracking().SingleOrDefaultAsync(product => product.Id == key, context.RequestAborted);
        return found is { IsHidden: true } && !HiddenProductAccess.IsGranted(context) ? null : found;
    }

    private static int? ToId(string id) =>
        int.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var key) && key > 0 ? key : null;
}
