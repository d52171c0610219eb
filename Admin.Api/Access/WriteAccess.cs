using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.Net.Http.Headers;
using Microsoft.OpenApi;

namespace Admin.Api.Access;

/// <summary>
/// Checks whether a request is allowed to write. Only the <c>Authorization</c> header counts, not cookies, so other sites can't write
/// through the browser of a signed-in user. A token is checked even if writes don't need one, because the history records its name.
/// </summary>
internal sealed class WriteAccess(IOptions<ApiOptions> options) : IEndpointFilter
{
    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var http = context.HttpContext;
        var token = await http.AuthenticateAsync(TokenHandler.Bearer);
        if (token.Succeeded)
            http.User = token.Principal;

        return token switch
        {
            { Failure: not null } => TokenErrors.Invalid(http),
            { Succeeded: true } when !http.User.HasClaim(Scopes.ClaimType, Scopes.WriteProducts) => TokenErrors.OutOfScope(
                http,
                Scopes.WriteProducts
            ),
            { Succeeded: false } when options.Value.AnonymousWrites != true => TokenErrors.Missing(http),
            _ => await next(context),
        };
    }

    /// <summary>Returns the name of the client for the product history.</summary>
    internal static string GetActor(HttpContext context) => context.User.Identity?.Name ?? "api";
}

internal static class WriteAccessExtensions
{
    internal static void AddWriteAccess(this WebApplicationBuilder builder)
    {
        var isDefault = builder.Environment.IsDevelopment();
        builder.AddSettings<ApiOptions>(ApiOptions.SectionName).PostConfigure(api => api.AnonymousWrites ??= isDefault);
        if (builder.Configuration.GetValue($"{ApiOptions.SectionName}:{nameof(ApiOptions.AnonymousWrites)}", isDefault))
            builder.Services.AddStartWarning("Clients can change products without credentials, because Api:AnonymousWrites is true");
    }

    /// <summary>Adds <see cref="WriteAccess"/>, the rate limit of writes and their errors to a route.</summary>
    internal static RouteHandlerBuilder RequireWriteAccess(this RouteHandlerBuilder route) =>
        route
            .AddEndpointFilter<WriteAccess>()
            .AddEndpointFilter(ApiException.ReturnErrorAsync)
            .RequireRateLimiting(RateLimits.Writes)
            .Produces<DetailBody>(StatusCodes.Status401Unauthorized)
            .Produces<DetailBody>(StatusCodes.Status403Forbidden)
            .Produces<DetailBody>(StatusCodes.Status429TooManyRequests)
            .DescribeResponseHeader(HeaderNames.WWWAuthenticate, "The reason why the token was rejected.", TokenHandler.Bearer, 401, 403)
            .DescribeRetryAfter(StatusCodes.Status429TooManyRequests)
            .AddOpenApiOperationTransformer(DescribeTokenAsync);

    private static Task DescribeTokenAsync(OpenApiOperation operation, OpenApiOperationTransformerContext context, CancellationToken _)
    {
        operation.Security =
        [
            new OpenApiSecurityRequirement { [new OpenApiSecuritySchemeReference(TokenHandler.Bearer, context.Document)] = [] },
        ];
        // An empty requirement makes the token optional.
        if (context.ApplicationServices.GetRequiredService<IOptions<ApiOptions>>().Value.AnonymousWrites == true)
            operation.Security.Insert(0, new OpenApiSecurityRequirement());
        return Task.CompletedTask;
    }
}

internal sealed class ApiOptions
{
    internal const string SectionName = "Api";

    /// <summary>Whether clients without credentials can write. The default is true in Development and false elsewhere.</summary>
    public bool? AnonymousWrites { get; set; }

    /// <summary>Whether only clients with a token get hidden products. The default is false.</summary>
    public bool? HiddenProductsNeedToken { get; set; }
}
