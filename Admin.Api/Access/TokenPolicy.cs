using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Admin.Api.Access;

/// <summary>Authorizes reads and writes by the scopes of a token, before the request is bound and validated.</summary>
internal static class TokenPolicy
{
    internal static RouteGroupBuilder RequireToken(this RouteGroupBuilder routes) =>
        routes
            .RequireAuthorization(policy => policy.AddAuthenticationSchemes(TokenHandler.Bearer).RequireAssertion(IsAllowedAsync))
            .ProducesProblem(StatusCodes.Status401Unauthorized)
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .AddOpenApiOperationTransformer(DescribeAsync);

    internal static string GetRequiredScope(HttpRequest request) =>
        HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method) ? Scopes.ReadProducts : Scopes.WriteProducts;

    private static async Task<bool> IsAllowedAsync(AuthorizationHandlerContext context)
    {
        var http = (HttpContext)context.Resource!;
        if ((await http.AuthenticateAsync(TokenHandler.Bearer)).None)
            return IsTokenOptional(http.RequestServices);

        // Writing includes reading, because the response to a write contains the product.
        return context.User.HasClaim(Scopes.ClaimType, GetRequiredScope(http.Request))
            || context.User.HasClaim(Scopes.ClaimType, Scopes.WriteProducts);
    }

    /// <summary>Any of these routes can reveal a hidden product.</summary>
    private static bool IsTokenOptional(IServiceProvider services) =>
        services.GetRequiredService<IOptions<ApiOptions>>().Value is { AnonymousWrites: true, HiddenProductsNeedToken: not true };

    private static Task DescribeAsync(OpenApiOperation operation, OpenApiOperationTransformerContext context, CancellationToken _)
    {
        OpenApiSecurityRequirement token = new() { [new OpenApiSecuritySchemeReference(TokenHandler.Bearer, context.Document)] = [] };
        operation.Security = IsTokenOptional(context.ApplicationServices) ? [new OpenApiSecurityRequirement(), token] : [token];
        return Task.CompletedTask;
    }
}
