using System.Text.RegularExpressions;

namespace ProductPlatform.Server.Servers;

/// <summary>Fills in the files of deploy/ for Caddy, nginx and Apache, which have example host names and the default ports.</summary>
internal static partial class ProxyConfiguration
{
    public static string Create(Site site) =>
        Example()
            .Replace(Files.ReadResource(site.WebServer.ToString().ToLowerInvariant()), example => example.Value switch
                {
                    "shop.example.com" => site.Host,
                    "admin.shop.example.com" => site.AdminHost,
                    "127.0.0.1:5000" => $"127.0.0.1:{site.Ports[Service.MainApi.Name]}",
                    "127.0.0.1:8000" => $"127.0.0.1:{site.Ports[Service.AdminApi.Name]}",
                    "\n\t# trusted_proxies" => site.TrustedProxies is []
                        ? ""
                        : $"\n\ttrusted_proxies {string.Join(' ', site.TrustedProxies)}",
                    _ => CreateTls(site),
                });

    /// <summary>Returns the sites of Caddy for the further names; an empty text if there are none.</summary>
    public static string CreateRedirects(Site site, bool isPermanent)
    {
        var sites = CreateSite(site.ShopAliases, site.Shop) + CreateSite(site.AdminAliases, site.Dashboard);
        return sites is ""
            ? ""
            : $"# Further names of ProductPlatform. 'productplatform install' writes this file, and replaces changes in it.\n{sites}";

        // These statuses keep the method and the body. Browsers would remember a permanent one forever, but the names can change again.
        string CreateSite(IReadOnlyList<string> names, string target) =>
            names is []
                ? ""
                : $"{string.Join(", ", names)} {{\n\t{CreateTls(site)}\n\theader Cache-Control max-age={(isPermanent ? 3600 : 0)}\n"
                    + $"\tredir {target}{{uri}} {(isPermanent ? 308 : 307)}\n}}\n";
    }

    private static string CreateTls(Site site) =>
        site.AcmeDirectory is { } directory ? $"tls {site.Email} {{\n\t\tca {directory}\n\t}}" : $"tls {site.Email}";

    [GeneratedRegex(
        @"(admin\.)?shop\.example\.com|127\.0\.0\.1:[58]000|tls you@example\.com|\n\t# trusted_proxies",
        RegexOptions.None,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex Example();
}
