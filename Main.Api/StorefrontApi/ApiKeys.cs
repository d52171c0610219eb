using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using ProductPlatform.Catalogue;
using ProductPlatform.ServiceDefaults.InternalApi;

namespace Main.Api.StorefrontApi;

/// <summary>Restricts routes to clients that have one of the keys in <see cref="StorefrontOptions.ApiKeys"/>.</summary>
internal static class ApiKeys
{
    internal const string Scheme = "Bearer";
    private const string Setting = "Storefront:ApiKeys";
    private const int RecommendedLength = 16;

    internal static void AddApiKeys(this WebApplicationBuilder builder)
    {
        builder.AddSettings<StorefrontOptions>(StorefrontOptions.SectionName);
        if (Split(builder.Configuration[Setting]).Any(key => key.Length < RecommendedLength))
            builder.Services.AddStartWarning($"A key in {Setting} is easy to guess. Use at least {RecommendedLength} random characters");
    }

    /// <summary>An authentication scheme isn't used, because the only scheme of an application also runs for each page of the shop.</summary>
    internal static RouteGroupBuilder RequireApiKey(this RouteGroupBuilder routes)
    {
        // Unlike an endpoint filter, this runs before the request is bound and validated.
        ((IEndpointConventionBuilder)routes).Finally(endpoint =>
        {
            var next = endpoint.RequestDelegate!;
            endpoint.RequestDelegate = context => HasKey(context) ? next(context) : RefuseAsync(context);
        });
        return routes.ProducesProblem(StatusCodes.Status401Unauthorized).AddOpenApiOperationTransformer(DescribeAsync);
    }

    private static bool HasKey(HttpContext context)
    {
        var keys = context.RequestServices.GetRequiredService<IOptionsMonitor<StorefrontOptions>>().CurrentValue.ApiKeys;
        return Split(keys).Any(key => BearerSecret.IsIn(context.Request, key));
    }

    private static Task RefuseAsync(HttpContext context)
    {
        context.Response.Headers.WWWAuthenticate = Scheme;
        return TypedResults
            .Problem(
                $"Send a key of the setting {Setting} as 'Authorization: Bearer <key>'.",
                statusCode: StatusCodes.Status401Unauthorized
            )
            .ExecuteAsync(context);
    }

    private static string[] Split(string? keys) =>
        keys?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries) ?? [];

    private static Task DescribeAsync(OpenApiOperation operation, OpenApiOperationTransformerContext context, CancellationToken _)
    {
        context.Document!.AddComponent(
            Scheme,
            new OpenApiSecurityScheme
            {
                Type = SecuritySchemeType.Http,
                Scheme = "bearer",
                Description = $"A key of the setting {Setting}. Keep it on your server, because it can act for every shopper.",
            }
        );
        operation.Security = [new OpenApiSecurityRequirement { [new OpenApiSecuritySchemeReference(Scheme, context.Document)] = [] }];
        return Task.CompletedTask;
    }
}
