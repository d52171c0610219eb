using ProductPlatform.Web.Versioned;

namespace Main.Api.StorefrontApi;

internal static class StorefrontApiExtensions
{
    private const string Root = "/storefront/v1";

    internal static void AddStorefrontApi(this WebApplicationBuilder builder)
    {
        builder.Services.AddValidation();
        builder.Services.AddRequestProblems();
        builder.AddApiKeys();
    }

    internal static void UseStorefrontApi(this WebApplication app) => app.UseRequestProblems(Root);

    internal static void MapStorefrontApi(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup(Root);
        CatalogueEndpoints.Map(api);
        PageEndpoints.Map(api);
        ShopperEndpoints.Map(api);
    }
}
