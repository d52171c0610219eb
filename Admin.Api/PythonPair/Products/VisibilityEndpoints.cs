using Admin.Api.OpenApi;
using Admin.Api.PythonPair.Input;
using Admin.Application.Products;

namespace Admin.Api.PythonPair.Products;

/// <param name="Visible">Whether the shop shows the product.</param>
internal sealed record VisibilityBody(bool Visible)
{
    internal static VisibilityBody From(Product product) => new(!product.IsHidden);
}

/// <summary>The visibility of a product is a separate resource, because old clients expect products without this field.</summary>
internal static class VisibilityEndpoints
{
    private static readonly VisibilityBody Example = new(false);

    internal static void MapVisibility(this IEndpointRouteBuilder products)
    {
        products
            .MapGetAndHead("/{id}/visibility", (string id, HttpContext context, AdminDbContext db) =>
                ProductEndpoints.GetAsync(id, context, db, VisibilityBody.From)
            )
            .AcceptReadToken()
            .WithName("getProductVisibility")
            .WithSummary("Get the visibility of a product")
            .ProducesExample(200, Example)
            .Produces<ErrorBody>(404)
            .DescribeEntityTag();
        products
            .MapPut("/{id}/visibility", UpdateAsync)
            .RequireWriteAccess()
            .WithName("changeProductVisibility")
            .WithSummary("Show or hide a product in the shop")
            .WithDescription(
                "A hidden product keeps its likes. For clients with a token, lists still contain it, unless the query has visible=true."
            )
            .ProducesExample(200, Example)
            .DescribeBody(Example)
            .DescribeCondition()
            .DescribeResponseHeader("ETag", "Identifies the current state of the product.", "\"2-3\"", 200);
    }

    private static async Task<IResult> UpdateAsync(string id, HttpContext context, AdminDbContext db, ProductOperations operations)
    {
        var (key, condition) = await ProductEndpoints.FindForChangeAsync(id, context, db);
        var data = await RequestBody.ReadAsync(context.Request, context.RequestAborted);
        var isVisible = BooleanField.Read(data["visible"], out var errors) ?? throw new ApiException(ApiError.FromField("visible", errors));
        var editing = new ProductEditing(content => content, IsHidden: !isVisible, condition) { SkipsUnchanged = true };
        var change = await operations.UpdateAsync(TokenPolicy.GetActor(context), key, editing, context.RequestAborted);
        var product = ProductEndpoints.GetChanged(change);
        ProductTag.Set(context.Response, product);
        return new CompactJsonResult<VisibilityBody>(VisibilityBody.From(product));
    }
}
