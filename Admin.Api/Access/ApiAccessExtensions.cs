using Microsoft.Net.Http.Headers;

namespace Admin.Api.Access;

internal static class ApiAccessExtensions
{
    internal static void AddApiAccess(this WebApplicationBuilder builder)
    {
        var isDefault = builder.Environment.IsDevelopment();
        builder.AddSettings<ApiOptions>(ApiOptions.SectionName).PostConfigure(api => api.AnonymousWrites ??= isDefault);
        if (builder.Configuration.GetValue($"{ApiOptions.SectionName}:{nameof(ApiOptions.AnonymousWrites)}", isDefault))
            builder.Services.AddStartWarning("Clients can change products without credentials, because Api:AnonymousWrites is true");

        var networks = Networks.Read(
            builder.Configuration.GetSection($"{ApiOptions.SectionName}:{nameof(ApiOptions.AnonymousWriteNetworks)}")
        );
        builder.Services.AddSingleton(services => ActivatorUtilities.CreateInstance<AnonymousAccess>(services, [networks]));
    }

    /// <summary>Adds the token, the rate limit and their errors to a write outside <c>/api/v2</c>.</summary>
    internal static RouteHandlerBuilder RequireWriteAccess(this RouteHandlerBuilder route, AnonymousRight right = AnonymousRight.Write) =>
        route
            .RequireToken(unless: right)
            .AddEndpointFilter(ApiException.ReturnErrorAsync)
            .RequireRateLimiting(RateLimits.Writes)
            .Produces<DetailBody>(StatusCodes.Status401Unauthorized)
            .Produces<DetailBody>(StatusCodes.Status403Forbidden)
            .Produces<DetailBody>(StatusCodes.Status429TooManyRequests)
            .DescribeResponseHeader(HeaderNames.WWWAuthenticate, "The reason why the token was rejected.", TokenHandler.Bearer, 401, 403)
            .DescribeRetryAfter(StatusCodes.Status429TooManyRequests);
}
