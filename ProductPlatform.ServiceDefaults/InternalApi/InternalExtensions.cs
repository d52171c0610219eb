using System.ComponentModel.DataAnnotations;
using System.Net.Http.Headers;
using Microsoft.AspNetCore.Routing;

namespace ProductPlatform.ServiceDefaults.InternalApi;

/// <summary>Options for the internal API; configuration section <c>Internal</c>.</summary>
public sealed class InternalOptions
{
    public const string SectionName = "Internal";

    /// <summary>The secret that clients of <c>/internal</c> must send.</summary>
    [MinLength(16)]
    public string? Secret
    {
        get;
        set => field = string.IsNullOrEmpty(value) ? null : value;
    }
}

/// <summary>
/// The internal API, with which the processes of the platform communicate. It requires a shared secret instead of an API token, because
/// tokens are in Admin's database, and Main must answer without it.
/// </summary>
public static partial class InternalExtensions
{
    private const string Root = "/internal";

    internal static void AddInternal(this IHostApplicationBuilder builder) =>
        builder.AddSettings<InternalOptions>(InternalOptions.SectionName);

    /// <summary>Maps routes that require the secret. If none is configured, access is only allowed in Development.</summary>
    public static RouteGroupBuilder MapInternal(this WebApplication app)
    {
        var secret = app.Services.GetRequiredService<IOptions<InternalOptions>>().Value.Secret;
        var isPublic = secret is null && app.Environment.IsDevelopment();
        if (secret is null && !isPublic)
            Log.SecretMissing(app.Logger);

        var group = app.MapGroup(Root);
        group.AddEndpointFilter(
            (context, next) =>
            {
                if (isPublic || (secret is not null && BearerSecret.IsIn(context.HttpContext.Request, secret)))
                    return next(context);

                BearerSecret.Reject(context.HttpContext.Response);
                return ValueTask.FromResult<object?>(Results.Empty);
            }
        );
        return group;
    }

    /// <summary>Adds the configured secret to every request. Requests don't use the proxy of HTTP_PROXY, because internal addresses aren't
    /// reachable through it.</summary>
    public static IHttpClientBuilder WithInternalSecret(this IHttpClientBuilder client) =>
        client
            .ConfigurePrimaryHttpMessageHandler((handler, _) => ((SocketsHttpHandler)handler).UseProxy = false)
            .ConfigureHttpClient(
                (services, http) =>
                {
                    if (services.GetRequiredService<IOptions<InternalOptions>>().Value.Secret is { } secret)
                        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", secret);
                }
            );

    private static partial class Log
    {
        [LoggerMessage(
            LogLevel.Warning,
            "Internal:Secret is not set. All requests to /internal get 401, so resync and reconcile do not work, and users for likes are "
                + "fetched one by one. Set it to the same value for all processes and commands."
        )]
        internal static partial void SecretMissing(ILogger logger);
    }
}
