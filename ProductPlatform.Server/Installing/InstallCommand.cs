using System.CommandLine;
using ProductPlatform.Server.Servers;
using Command = System.CommandLine.Command;

namespace ProductPlatform.Server.Installing;

/// <summary>The arguments of <c>install</c>.</summary>
internal static class InstallCommand
{
    public static Command Create()
    {
        var host = new Argument<string>("host") { Description = "The host name of the shop, such as shop.example.com." };
        var email = new Option<string>("--email") { Description = "Your address, for the administrator, certificates and alerts." };
        email.Required = true;
        var adminHost = new Option<string>("--admin-host") { Description = "The host name of the dashboard. The default is admin.<host>." };
        var webServer = new Option<WebServer?>("--web-server")
        {
            Description = "With nginx or apache, installs no Caddy and prints the configuration for that server.",
            HelpName = "caddy|nginx|apache",
        };
        var authority = new Option<string>("--acme-directory") { Description = "The URL of another certificate authority than Caddy's." };
        var proxies = new Option<string>("--trusted-proxies")
        {
            Description = "The networks of a CDN or another proxy in front of this server, separated by commas, or 'none'.",
            HelpName = "networks",
        };
        var skipDns = new Option<bool>("--skip-dns-check") { Description = "Continues although the names lead to other addresses." };
        var check = new Option<bool>("--check") { Description = "Only checks the server and the names, and changes nothing." };
        return new Command("install", "Puts the shop on the internet. You can repeat it, also with other names or options.")
        {
            host,
            email,
            adminHost,
            webServer,
            authority,
            proxies,
            skipDns,
            check,
        }.Changing(
            async (parse, token) =>
            {
                var request = new SiteRequest(parse.GetRequiredValue(host), parse.GetRequiredValue(email))
                {
                    AdminHost = parse.GetValue(adminHost),
                    WebServer = parse.GetValue(webServer),
                    AcmeDirectory = parse.GetValue(authority),
                    TrustedProxies = parse.GetValue(proxies),
                };
                var site = await CreateSiteAsync(request, parse.GetValue(skipDns), token);
                if (parse.GetValue(check))
                {
                    await Preflight.RunAsync(site, parse.GetValue(skipDns), token);
                    Console.WriteLine($"This server is ready for {site.Host} and {site.AdminHost}.");
                }
                else
                {
                    await Installer.RunAsync(site, parse.GetValue(skipDns), token);
                }
            }
        );
    }

    /// <summary>The dashboard of www.example.com is admin.example.com, unless the DNS has admin.www.example.com.</summary>
    private static async Task<Site> CreateSiteAsync(SiteRequest request, bool skipsDns, CancellationToken cancellationToken)
    {
        var earlier = Site.Find();
        var site = request.Apply(earlier);
        var hasDefaultName = request.AdminHost is null && earlier?.Host != site.Host;
        return
            hasDefaultName
            && !skipsDns
            && Site.FindBareName(site.Host) is { } bare
            && await DnsCheck.ResolveAsync(site.AdminHost, cancellationToken) is []
            ? site with
            {
                AdminHost = $"admin.{bare}",
            }
            : site;
    }
}
