using Admin.Api.OpenApi;

namespace Admin.Api.V2;

/// <summary>What the routes by ID and by SKU have in common.</summary>
internal static class ProductRouteExtensions
{
    internal static RouteHandlerBuilder LimitWrites(this RouteHandlerBuilder route) =>
        route.RequireRateLimiting(RateLimits.Writes).ProducesProblem(429).DescribeRetryAfter(429);

    internal static void DescribeGet(this RouteHandlerBuilder route, string name, string summary) =>
        route.WithName(name).WithSummary(summary).ProducesProblem(404).DescribeEntityTag();

    internal static void DescribePatch(this RouteHandlerBuilder route, string name, string summary) =>
        route
            .WithName(name)
            .WithSummary(summary)
            .Accepts<ProductPatchRequest>("application/merge-patch+json", CompactJson.MediaType)
            .ProducesValidationProblem()
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(412)
            .DescribeIfMatch();

    internal static void DescribeDelete(this RouteHandlerBuilder route, string name, string summary) =>
        route.WithName(name).WithSummary(summary).ProducesProblem(404).ProducesProblem(412).DescribeIfMatch();

    internal static void DescribeLocation(this RouteHandlerBuilder route) =>
        route.DescribeResponseHeader("Location", "The product's path.", "/api/v2/products/1", 201);
}
