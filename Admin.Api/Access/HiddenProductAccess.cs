using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.Net.Http.Headers;
using Microsoft.OpenApi;

namespace Admin.Api.Access;

/// <summary>Implements <see cref="ApiOptions.HiddenProductsNeedToken"/>: for clients without a token, hidden products don't exist.</summary>
internal static class HiddenProductAccess
{
    internal static bool NeedsToken(IServiceProvider services) =>
        services.GetRequiredService<IOptions<ApiOptions>>().Value.HiddenProductsNeedToken == true;

    internal static bool IsGranted(HttpContext context) => !NeedsToken(context.RequestServices) || HasProductScope(context.User);

    /// <summary>Checks the optional token of a route that reads products, if hidden products need one.</summary>
    internal static RouteHandlerBuilder AcceptReadToken(this RouteHandlerBuilder route, IServiceProvider services) =>
        NeedsToken(services)
            ? route
                .AddEndpointFilter(AuthenticateAsync)
                .Produces<DetailBody>(StatusCodes.Status401Unauthorized)
                .Produces<DetailBody>(StatusCodes.Status403Forbidden)
                .AddOpenApiOperationTransformer(DescribeTokenAsync)
            : route;

    /// <summary>Refuses a token that doesn't work. With a shorter list, its client would take hidden products for deleted ones.</summary>
    private static async ValueTask<object?> AuthenticateAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var http = context.HttpContext;
        http.Response.AddVary(HeaderNames.Authorization);
        var token = await http.AuthenticateAsync(TokenHandler.Bearer);
        if (token.Succeeded)
            http.User = token.Principal;

        return token switch
        {
            { Failure: not null } => TokenErrors.Invalid(http),
            { Succeeded: true } when !HasProductScope(http.User) => TokenErrors.OutOfScope(http, Scopes.ReadProducts),
            _ => await next(context),
        };
    }

    private static bool HasProductScope(ClaimsPrincipal client) =>
        client.HasClaim(Scopes.ClaimType, Scopes.ReadProducts) || client.HasClaim(Scopes.ClaimType, Scopes.WriteProducts);

    private static Task DescribeTokenAsync(OpenApiOperation operation, OpenApiOperationTransformerContext context, CancellationToken _)
    {
        operation.Description = "Only clients with a token get hidden products.";
        // An empty requirement makes the token optional.
        operation.Security =
        [
            new OpenApiSecurityRequirement(),
            new OpenApiSecurityRequirement { [new OpenApiSecuritySchemeReference(TokenHandler.Bearer, context.Document)] = [] },
        ];
        return Task.CompletedTask;
    }
}
