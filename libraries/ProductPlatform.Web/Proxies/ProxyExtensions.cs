using Microsoft.AspNetCore.HttpOverrides;

namespace ProductPlatform.Web.Proxies;

/// <summary>Restores the address of the client and the original URL behind configured proxies.</summary>
public static class ProxyExtensions
{
    private const string TrustAllProxies = "ForwardedHeaders_Enabled";

    /// <summary>Loopback, private networks and the shared address space (RFC 6598) that some clouds use.</summary>
    private const string PrivateNetworks =
        "127.0.0.0/8, ::1/128, 10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10, 169.254.0.0/16, fc00::/7, fe80::/10";

    /// <summary>
    /// Restricts ASPNETCORE_FORWARDEDHEADERS_ENABLED, which some hosts set, to proxies in private networks. The framework would trust all
    /// senders, and a client could bypass every rate limit by address.
    /// </summary>
    private static void LimitForwardedHeaders(this IHostApplicationBuilder builder)
    {
        if (!builder.Configuration.GetValue(TrustAllProxies, false))
            return;

        builder.Configuration[TrustAllProxies] = "false";
        if (ProxySettings.HasKnown(builder.Configuration))
            return;

        builder.Configuration[ProxySettings.NetworksKey] = PrivateNetworks;
        builder.Services.AddStartWarning(
            "ASPNETCORE_FORWARDEDHEADERS_ENABLED is set, so X-Forwarded-For and X-Forwarded-Proto are trusted from every sender in a "
                + "private network. Set Proxy:KnownProxies or Proxy:KnownNetworks to the addresses of your proxies."
        );
    }

    internal static void AddProxies(this IHostApplicationBuilder builder, bool isShop)
    {
        builder.LimitForwardedHeaders();
        var settings = ProxySettings.Read(builder.Configuration);
        if (isShop)
            settings = settings.ForShop(builder.Configuration);
        builder.Services.AddSingleton(settings);
        builder.Services.Configure<ForwardedHeadersOptions>(forwarded =>
        {
            // X-Forwarded-Host isn't used, because some proxies forward the value of the client.
            forwarded.ForwardedHeaders = ForwardedHeaders.XForwardedFor | ForwardedHeaders.XForwardedProto;
            forwarded.ForwardLimit = settings.Hops;
            forwarded.KnownProxies.Clear();
            forwarded.KnownIPNetworks.Clear();
            foreach (var network in settings.Known)
                forwarded.KnownIPNetworks.Add(network);
        });
    }

    /// <summary>Must be the first middleware, so that all others use the address of the client and the original URL.</summary>
    public static void UseProxies(this WebApplication app)
    {
        var settings = app.Services.GetRequiredService<ProxySettings>();
        if (settings.Known.Count > 0)
            app.UseForwardedHeaders();
        if (settings.PublicAddress is { } address)
        {
            var host = new HostString(address.Authority);
            // In a row of proxies, only the first knows the scheme for certain, so that one must redirect.
            var origin = address.Scheme == Uri.UriSchemeHttps && settings.Hops == 1 ? $"https://{host.ToUriComponent()}" : null;
            app.Use(
                (context, next) =>
                {
                    if (origin is not null && PlainHttp.FindTarget(context.Request, origin) is { } target)
                    {
                        context.Response.Redirect(target, permanent: false, preserveMethod: true);
                        return Task.CompletedTask;
                    }

                    (context.Request.Scheme, context.Request.Host) = (address.Scheme, host);
                    return next(context);
                }
            );
        }
    }

    /// <summary>Whether absolute URLs have a configured host and not a value of the client.</summary>
    public static bool HasPublicAddress(this HttpContext context) => context.FindLinkAddress() is not null;

    internal static Uri? FindLinkAddress(this HttpContext context) =>
        context.RequestServices.GetRequiredService<ProxySettings>().LinkAddress;
}
