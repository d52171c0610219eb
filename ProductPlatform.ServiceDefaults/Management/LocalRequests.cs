using System.Net;
using Microsoft.AspNetCore.Hosting;

namespace ProductPlatform.ServiceDefaults.Management;

/// <summary>Recognizes requests that a program on this machine sends directly, before other middleware changes their address and host.</summary>
public sealed class LocalRequests : IStartupFilter
{
    private static readonly string[] ProxyHeaders =
    [
        "X-Forwarded-For",
        "X-Forwarded-Host",
        "X-Forwarded-Proto",
        "Forwarded",
        "X-Real-IP",
        "Via",
    ];

    /// <summary>The owner of any other name can let it point to this machine. The browser then takes the service for that owner's site.</summary>
    public static bool HasLoopbackHost(HttpRequest request)
    {
        var host = request.Host.Host;
        return IPAddress.TryParse(host, out var address)
            ? IPAddress.IsLoopback(address)
            : host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
                || host.EndsWith(".localhost", StringComparison.OrdinalIgnoreCase);
    }

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
        app =>
        {
            app.Use(MarkAsync);
            next(app);
        };

    internal static bool Include(HttpContext context) => context.Features.Get<LocalRequests>() is not null;

    /// <summary>Without settings, nginx adds no header and replaces the host, but it uses HTTP/1.0.</summary>
    private static bool IsForwarded(HttpRequest request)
    {
        foreach (var name in ProxyHeaders)
        {
            if (request.Headers.ContainsKey(name))
                return true;
        }

        return HttpProtocol.IsHttp10(request.Protocol);
    }

    private Task MarkAsync(HttpContext context, RequestDelegate next)
    {
        var isFromLoopback = context.Connection.RemoteIpAddress is { } address && IPAddress.IsLoopback(address);
        if (isFromLoopback && !IsForwarded(context.Request) && HasLoopbackHost(context.Request))
            context.Features.Set(this);
        return next(context);
    }
}
