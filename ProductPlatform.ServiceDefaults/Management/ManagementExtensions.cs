using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Hosting;
using ProductPlatform.ServiceDefaults.InternalApi;

namespace ProductPlatform.ServiceDefaults.Management;

/// <summary>
/// Restricts access to <c>/metrics</c>, <c>/openapi</c> and the details of <c>/health</c>; configuration section <c>Management</c>. Without
/// these options, only programs on the same machine get metrics and details. If both are set, a request must meet both conditions.
/// </summary>
public sealed class ManagementOptions
{
    public const string SectionName = "Management";

    /// <summary>An additional port, which is the only one that serves these endpoints.</summary>
    [Range(1, 65535)]
    public int? Port { get; set; }

    /// <summary>The key that requests must send as <c>Authorization: Bearer …</c>.</summary>
    [MinLength(16)]
    public string? Key
    {
        get;
        set => field = string.IsNullOrEmpty(value) ? null : value;
    }
}

/// <summary>Restricts access to the management endpoints, such as <c>/metrics</c>.</summary>
public static class ManagementExtensions
{
    private const string Setting = $"{ManagementOptions.SectionName}:{nameof(ManagementOptions.Port)}";

    internal static void AddManagement(this IHostApplicationBuilder builder)
    {
        builder.AddSettings<ManagementOptions>(ManagementOptions.SectionName);
        builder.Services.Insert(0, ServiceDescriptor.Singleton<IStartupFilter, LocalRequests>());
        // Endpoints in the Kestrel section replace all addresses, so they must include the management port.
        if (
            builder is WebApplicationBuilder web
            && web.Configuration.GetValue<int?>(Setting) is { } port
            && !web.Configuration.GetSection("Kestrel:Endpoints").Exists()
        )
        {
            web.WebHost.UseUrls([.. GetAddresses(web.Configuration), $"http://*:{port}"]);
        }
    }

    /// <summary>Returns 401 if only the configured key is missing, and 404 for other requests without access.</summary>
    /// <param name="isPublicByDefault">Whether only a configured port or key restricts the endpoints.</param>
    public static TBuilder ForManagement<TBuilder>(this TBuilder endpoints, bool isPublicByDefault = false)
        where TBuilder : IEndpointConventionBuilder
    {
        Predicate<HttpContext> isAllowed = isPublicByDefault ? MeetsOptions : HasManagementAccess;
        // The framework creates the delegate of a route handler after all other conventions.
        endpoints.Finally(endpoint =>
        {
            var next = endpoint.RequestDelegate!;
            endpoint.RequestDelegate = context => isAllowed(context) ? next(context) : RejectAsync(context);
        });
        return endpoints;
    }

    internal static bool HasManagementAccess(this HttpContext context)
    {
        var options = Options(context);
        if (options.Key is not null)
            return MeetsOptions(context);

        // A page of another origin can make a browser in the private network send the request.
        var isFromPage = context.Request.Headers.Origin.Count > 0;
        return !isFromPage && (options.Port is null ? LocalRequests.Include(context) || HasInternalSecret(context) : IsOnPort(context));
    }

    private static bool MeetsOptions(HttpContext context) => IsOnPort(context) && HasKey(context);

    private static bool HasInternalSecret(HttpContext context) =>
        context.RequestServices.GetRequiredService<IOptions<InternalOptions>>().Value.Secret is { } secret
        && BearerSecret.IsIn(context.Request, secret);

    private static Task RejectAsync(HttpContext context)
    {
        if (IsOnPort(context) && !HasKey(context))
            BearerSecret.Reject(context.Response);
        else
            context.Response.StatusCode = StatusCodes.Status404NotFound;
        return Task.CompletedTask;
    }

    // Uses the port of the connection, because the client controls the Host header.
    private static bool IsOnPort(HttpContext context) => Options(context).Port is not { } port || context.Connection.LocalPort == port;

    private static bool HasKey(HttpContext context) => Options(context).Key is not { } key || BearerSecret.IsIn(context.Request, key);

    private static ManagementOptions Options(HttpContext context) =>
        context.RequestServices.GetRequiredService<IOptions<ManagementOptions>>().Value;

    /// <summary>Returns the addresses that a process with this configuration listens on.</summary>
    public static string[] GetAddresses(IConfiguration configuration)
    {
        string[] Split(string key) =>
            configuration[key]?.Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries) ?? [];
        string[] addresses = Split(WebHostDefaults.ServerUrlsKey) is { Length: > 0 } urls
            ? urls
            :
            [
                .. Split(WebHostDefaults.HttpPortsKey).Select(port => $"http://*:{port}"),
                .. Split(WebHostDefaults.HttpsPortsKey).Select(port => $"https://*:{port}"),
            ];
        return addresses.Length > 0 ? addresses : ["http://localhost:5000"];
    }
}
