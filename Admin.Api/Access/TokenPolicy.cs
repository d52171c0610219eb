using Microsoft.AspNetCore.Authentication;
using Microsoft.Net.Http.Headers;
using Microsoft.OpenApi;

namespace Admin.Api.Access;

/// <summary>
/// Checks the token of an API request before the request is bound and validated. Cookies don't count, so other sites can't write through
/// the browser of a signed-in user. <see cref="TokenHandler"/> answers a refused request.
/// </summary>
internal static class TokenPolicy
{
    private static readonly UserRights NoRights = new(IsSuperuser: false, new HashSet<string>());

    private static readonly UserRights WriterRights = new(
        IsSuperuser: false,
        Scopes.All.Single(scope => scope.Name == Scopes.WriteProducts).RequiredPermissions.ToHashSet()
    );

    /// <param name="unless">The right that allows a request without a token. A token that is sent must always be valid, because the
    /// history records its name, and because its client would otherwise take hidden products for deleted ones.</param>
    internal static TBuilder RequireToken<TBuilder>(this TBuilder routes, AnonymousRight unless)
        where TBuilder : IEndpointConventionBuilder
    {
        return routes
            .RequireAuthorization(policy => policy.AddAuthenticationSchemes(TokenHandler.Bearer).RequireAssertion(IsAllowedAsync))
            .AddOpenApiOperationTransformer(
                (operation, context, _) =>
                {
                    operation.Security = Describe(context.Document, AnonymousAccess.From(context.ApplicationServices).Offers(unless));
                    return Task.CompletedTask;
                }
            );

        async Task<bool> IsAllowedAsync(AuthorizationHandlerContext context)
        {
            var http = (HttpContext)context.Resource!;
            // Caches must know that a token adds the hidden products.
            if (unless == AnonymousRight.ReadVisible)
                http.Response.AddVary(HeaderNames.Authorization);

            var token = await http.AuthenticateAsync(TokenHandler.Bearer);
            return token.None
                ? AnonymousAccess.From(http.RequestServices).Allows(http, unless)
                : HasScope(context.User, GetRequiredScope(http.Request));
        }
    }

    internal static string GetRequiredScope(HttpRequest request) =>
        HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method) ? Scopes.ReadProducts : Scopes.WriteProducts;

    /// <summary>Writing includes reading, because the response to a write contains the product.</summary>
    internal static bool HasScope(ClaimsPrincipal client, string scope) =>
        client.HasClaim(Scopes.ClaimType, scope) || client.HasClaim(Scopes.ClaimType, Scopes.WriteProducts);

    /// <summary>Returns the client as the caller of an operation. The policy of its route can allow less than these rights.</summary>
    internal static Actor GetActor(HttpContext context)
    {
        var mayWrite = context.User.HasClaim(claim => claim.Type == TokenHandler.IdClaim)
            ? HasScope(context.User, Scopes.WriteProducts)
            : AnonymousAccess.From(context.RequestServices).Allows(context, AnonymousRight.WriteAsPythonClient);
        return new Actor(
            Id: 0,
            context.User.Identity?.Name ?? ProgramNames.WithoutToken,
            ClientAddress.From(context),
            mayWrite ? WriterRights : NoRights
        );
    }

    private static List<OpenApiSecurityRequirement> Describe(OpenApiDocument? document, bool isOptional)
    {
        OpenApiSecurityRequirement token = new() { [new OpenApiSecuritySchemeReference(TokenHandler.Bearer, document)] = [] };
        // An empty requirement makes the token optional.
        return isOptional ? [new OpenApiSecurityRequirement(), token] : [token];
    }
}
