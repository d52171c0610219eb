using System.Net;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http.Features;
using ProductPlatform.ServiceDefaults.Management;

namespace ProductPlatform.Web.Proxies;

/// <summary>
/// Also listens on the socket of a systemd socket unit. That socket stays open while the service restarts, so the requests of a proxy wait
/// in it.
/// </summary>
internal static class InheritedSocket
{
    private const string Endpoints = "Kestrel:Endpoints";

    /// <summary>How long a connection can still begin a request after the shutdown has begun.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    /// <summary>Does nothing unless systemd has passed a socket to this process.</summary>
    internal static void AddInheritedSocket(this WebApplicationBuilder builder)
    {
        var configuration = builder.Configuration;
        if (configuration["LISTEN_PID"] != Environment.ProcessId.ToString(CultureInfo.InvariantCulture))
            return;

        // An endpoint in code replaces the addresses of ASPNETCORE_URLS, but not those of this section.
        if (!configuration.GetSection(Endpoints).Exists())
        {
            foreach (var (index, address) in ManagementExtensions.GetAddresses(configuration).Index())
                configuration[$"{Endpoints}:Address{index}:Url"] = address;
            // An empty list prevents Kestrel's warning about replaced addresses. With an empty text, the host would read the variable again.
            configuration[WebHostDefaults.ServerUrlsKey] = ";";
        }

        builder.WebHost.ConfigureKestrel(kestrel => kestrel.UseSystemd(socket => socket.Use(ServeAsync)));
    }

    private static async Task ServeAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        // The peer of a Unix socket is on this machine. Without an address, its X-Forwarded-For would be trusted whatever the settings say.
        if (connection.RemoteEndPoint is not IPEndPoint)
            connection.RemoteEndPoint = new IPEndPoint(IPAddress.Loopback, 0);

        // At shutdown, Kestrel closes a connection that it has accepted but not yet read. A proxy can't repeat such a request.
        var lifetime = connection.Features.GetRequiredFeature<IConnectionLifetimeNotificationFeature>();
        using var closing = new CancellationTokenSource();
        await using var shutdown = lifetime.ConnectionClosedRequested.Register(() => closing.CancelAfter(Grace));
        lifetime.ConnectionClosedRequested = closing.Token;
        await next(connection);
    }
}
