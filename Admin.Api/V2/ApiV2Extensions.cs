using Microsoft.AspNetCore.OpenApi;
using ProductPlatform.Web.Versioned;

namespace Admin.Api.V2;

internal static class ApiV2Extensions
{
    private const int MaxBodyBytes = 1024 * 1024;

    internal static void AddApiV2(this WebApplicationBuilder builder)
    {
        builder.Services.AddValidation();
        builder.Services.AddRequestProblems();
        builder.Services.ConfigureAll<OpenApiOptions>(openApi => openApi.AddSchemaTransformer(NumberAsTextConverter.DescribeAsync));
        builder.Services.AddScoped<ChangeFeed>();
    }

    internal static void UseApiV2(this WebApplication app) => app.UseRequestProblems(Negotiation.VersionedRoot);

    internal static void MapApiV2(this IEndpointRouteBuilder app)
    {
        var routes = app.MapGroup(Negotiation.VersionedRoot)
            // Any of these routes can reveal a hidden product.
            .RequireToken(unless: AnonymousRight.Everything)
            .ProducesProblem(StatusCodes.Status401Unauthorized)
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes));
        var products = routes.MapGroup("").WithTags("Products v2");
        ProductEndpoints.Map(products);
        BatchEndpoints.Map(products);
        ChangeEndpoints.Map(products);
        LikeEndpoints.Map(products);
        InsightEndpoints.Map(routes);
    }
}
