namespace ProductPlatform.Server.Platform;

/// <summary>
/// The Unix socket through which Caddy reaches an API. systemd keeps it open while the service restarts, so no form is lost. The service
/// also keeps its port, which health checks and other web servers use.
/// </summary>
internal static class SocketUnit
{
    /// <summary>
    /// systemd refuses to open a socket whose own service runs, and that service would return after <c>systemctl stop</c> with the next
    /// request. So the sockets name this service, which does nothing, and the APIs take them with <c>Sockets=</c>.
    /// </summary>
    public const string OwnerName = "productplatform-sockets.service";

    public const string Owner = """
        [Unit]
        Description=ProductPlatform placeholder for the sockets

        [Service]
        Type=oneshot
        ExecStart=/bin/true
        """;

    /// <summary>Returns the services that have a socket.</summary>
    public static IReadOnlyList<Service> ListServices(Site site) =>
        site.WebServer == WebServer.Caddy ? [Service.AdminApi, Service.MainApi] : [];

    public static string GetName(Service service) => $"productplatform-{service.Name}.socket";

    /// <summary>deploy/caddy/productplatform.caddy has the same path.</summary>
    public static string GetPath(Service service) => $"/run/productplatform-{service.Name}.sock";

    public static string Create(Service service) =>
        $"""
            [Unit]
            Description=ProductPlatform socket of {service.Name}
            # A request for a stopped service fails instead of waiting.
            StopWhenUnneeded=yes

            [Socket]
            ListenStream={GetPath(service)}
            Service={OwnerName}
            RemoveOnStop=yes
            """;
}
