using System.Net;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Installing;

/// <summary>Chooses the further names that the web server redirects: the former ones, and the shop's name with or without <c>www</c>.</summary>
internal static class Aliases
{
    /// <summary>Returns the site with the names that lead here, and that no other site of the web server has.</summary>
    /// <param name="earlier">The site that the last <c>install</c> has saved.</param>
    public static async Task<Site> ChooseAsync(Site site, Site? earlier, bool skipsDns, CancellationToken cancellationToken)
    {
        var others =
            site.WebServer == WebServer.Caddy
                ? await Caddy.ReadOtherSitesAsync(cancellationToken)
                : OwnersWebServer.ReadOtherSites(site.WebServer);
        var shopAddresses = await DnsCheck.ResolveAsync(site.Host, cancellationToken);
        var shop = await KeepAsync(earlier is null ? site.ShopAliases : [.. earlier.ShopAliases, earlier.Host]);
        var admin = await KeepAsync(earlier is null ? site.AdminAliases : [.. earlier.AdminAliases, earlier.AdminHost]);

        var twin = GetTwin(site.Host);
        if (!site.Hosts.Concat(shop).Concat(admin).Contains(twin) && !IsIn(others, twin))
        {
            var addresses = await DnsCheck.ResolveAsync(twin, cancellationToken);
            if (!addresses.All(IPAddress.IsLoopback) && await LeadsHereAsync(addresses))
                shop.Add(twin);
        }

        return site with
        {
            ShopAliases = shop,
            AdminAliases = admin,
        };

        async Task<List<string>> KeepAsync(IEnumerable<string> names)
        {
            List<string> kept = [];
            foreach (var name in names.Except(site.Hosts))
            {
                var addresses = await DnsCheck.ResolveAsync(name, cancellationToken);
                // If even the shop's name has no address, the DNS is probably just unavailable.
                var isHere = addresses is [] ? shopAddresses is [] : skipsDns || await LeadsHereAsync(addresses);
                if (isHere && !IsIn(others, name))
                    kept.Add(name);
                else
                    Console.WriteLine($"  {name} won't redirect to the shop, because it leads to another site or to none.");
            }

            return kept;
        }

        // Behind some routers, this server can't reach its own public address.
        async Task<bool> LeadsHereAsync(IPAddress[] addresses) =>
            await DnsCheck.FindForeignAsync(addresses.Except(shopAddresses), site, cancellationToken) is null;
    }

    internal static string GetTwin(string host) => Site.FindBareName(host) ?? $"www.{host}";

    /// <summary>Whether the configuration of a web server has the name, or a wildcard for it.</summary>
    internal static bool IsIn(string configuration, string name) =>
        configuration
            .Split([' ', '\t', '\r', '\n', ',', '"', '/', ':', ';', '{'])
            .Intersect([name, $"*{name[name.IndexOf('.', StringComparison.Ordinal)..]}"], StringComparer.OrdinalIgnoreCase)
            .Any();
}
