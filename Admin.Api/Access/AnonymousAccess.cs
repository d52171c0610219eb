using System.Net;
using ProductPlatform.ServiceDefaults.Management;

namespace Admin.Api.Access;

/// <summary>What a route needs from a client that sends no token.</summary>
internal enum AnonymousRight
{
    /// <summary>Reading visible products, which every client may do.</summary>
    ReadVisible,

    /// <summary>The writes that the Python service has had.</summary>
    WriteAsPythonClient,

    /// <summary>The other writes outside <c>/api/v2</c>.</summary>
    Write,

    /// <summary>Hidden products and all of <c>/api/v2</c>.</summary>
    Everything,
}

/// <summary>Decides what a request without a token may do.</summary>
/// <param name="networks">The value of <see cref="ApiOptions.AnonymousWriteNetworks"/>.</param>
internal sealed class AnonymousAccess(
    IOptions<ApiOptions> options,
    IHostEnvironment environment,
    TrustedOrigins origins,
    IPNetwork[] networks
)
{
    private readonly bool _isDevelopment = environment.IsDevelopment();
    private readonly bool _allowsWrites = options.Value.AnonymousWrites == true;

    internal static AnonymousAccess From(IServiceProvider services) => services.GetRequiredService<AnonymousAccess>();

    /// <summary>Whether the settings give a right to clients of any address.</summary>
    internal bool Offers(AnonymousRight right) =>
        right switch
        {
            AnonymousRight.ReadVisible => true,
            AnonymousRight.Everything => _allowsWrites && _isDevelopment,
            _ => _allowsWrites,
        };

    internal bool Allows(HttpContext context, AnonymousRight right) =>
        right == AnonymousRight.ReadVisible
        || ((Offers(right) || (right == AnonymousRight.WriteAsPythonClient && IsInNetworks(context))) && FindObstacle(context) is null);

    /// <summary>Returns why a client lacks the rights that the settings give to others; null if there is no such reason.</summary>
    internal string? Explain(HttpContext context) => _allowsWrites || IsInNetworks(context) ? FindObstacle(context) : null;

    private string? FindObstacle(HttpContext context)
    {
        if (!origins.IncludeSender(context.Request))
            return "A page of another origin needs a token, unless the setting Cors:Origins names that origin.";
        return _isDevelopment && !LocalRequests.HasLoopbackHost(context.Request)
            ? "In Development, a request needs a token unless its host is localhost or a loopback address."
            : null;
    }

    /// <summary>Trusted proxies are removed from the header. If it remains, the address is that of a proxy, and anyone can be behind it.</summary>
    private bool IsInNetworks(HttpContext context) =>
        context.Connection.RemoteIpAddress is { } address
        && !context.Request.Headers.ContainsKey("X-Forwarded-For")
        && Array.Exists(networks, network => network.Contains(address));
}
