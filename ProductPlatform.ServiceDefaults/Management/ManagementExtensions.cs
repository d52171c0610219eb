using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Hosting;
using ProductPlatform.ServiceDefaults.InternalApi;

namespace ProductPlatform.ServiceDefaults.Management;

/// <summary>
/// Restricts access to <c>/metrics</c>, <c>/openapi</c> and the details of <c>/health</c>; configuration section <c>Management</c>. Without
/// these options, access is unrestricted. If both are set, a request must meet both conditions.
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

    /// <summary>Returns 404 on ports other than the configured one, and 401 without the configured key.</summary>
    public static TBuilder ForManagement<TBuilder>(this TBuilder endpoints)
        where TBuilder : IEndpointConventionBuilder
    {
        // The framework creates the delegate of a route handler after all other conventions.
        endpoints.Finally(endpoint =>
        {
            var next = endpoint.RequestDelegate!;
            endpoint.RequestDelegate = context => context.HasManagementAccess() ? next(context) : RejectAsync(context);
        });
        return endpoints;
    }

    internal static bool HasManagementAccess(this HttpContext context) => IsOnPort(context) && HasKey(context);

    private static Task RejectAsync(HttpContext context)
    {
        if (IsOnPort(context))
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
