using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace ProductPlatform.Server.Servers;

/// <summary>Checks that every address of a host name leads to this server, because a certificate authority can try any of them.</summary>
internal static class DnsCheck
{
    /// <summary>Returns no address if the DNS doesn't know the name, or doesn't answer.</summary>
    public static async Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken)
    {
        try
        {
            return await Dns.GetHostAddressesAsync(host, cancellationToken);
        }
        catch (SocketException)
        {
            return [];
        }
    }

    /// <param name="site">The names can also lead to its trusted proxies.</param>
    public static async Task<string?> FindProblemAsync(string host, Site site, CancellationToken cancellationToken)
    {
        var addresses = await ResolveAsync(host, cancellationToken);
        if (addresses is [])
            return DescribeMissingName(host, ListOwnAddresses());

        // /etc/hosts often gives the server's own name a loopback address, which says nothing about the DNS.
        if (addresses.All(IPAddress.IsLoopback))
            Console.WriteLine($"  The DNS of {host} can't be checked, because /etc/hosts has the name. It must lead to this server.");

        return await FindForeignAsync(addresses, site, cancellationToken) is { } foreign
            ? DescribeWrongAddress(host, foreign, ListOwnAddresses())
            : null;
    }

    /// <summary>Returns the first address that leads neither to this server nor to a trusted proxy.</summary>
    public static async Task<IPAddress?> FindForeignAsync(IEnumerable<IPAddress> addresses, Site site, CancellationToken cancellationToken)
    {
        foreach (var address in addresses.Except(ListOwnAddresses()).Where(address => !IPAddress.IsLoopback(address)))
        {
            var isProxy = site.TrustedProxies.Any(network => IPNetwork.Parse(network).Contains(address));
            if (!isProxy && !await ForwardingProbe.ArrivesAsync(address, cancellationToken))
                return address;
        }

        return null;
    }

    /// <param name="own">The addresses of this server's interfaces.</param>
    internal static string DescribeMissingName(string host, IReadOnlyList<IPAddress> own)
    {
        var family = own is [_, ..] && own.All(IsVersion6) ? AddressFamily.InterNetworkV6 : AddressFamily.InterNetwork;
        return $"{host} has no address in the DNS. Add an {GetRecord(family)} record with {DescribeOwn(own, family)}. "
            + "A new record can take some minutes.";
    }

    /// <param name="own">The addresses of this server's interfaces.</param>
    internal static string DescribeWrongAddress(string host, IPAddress address, IReadOnlyList<IPAddress> own)
    {
        var family = address.AddressFamily;
        var advice = own.Any(other => other.AddressFamily == family)
            ? $"Set its {GetRecord(family)} record to {DescribeOwn(own, family)}, and open the ports 80 and 443 in your provider's firewall"
            : $"This server has no {(IsVersion6(address) ? "IPv6" : "IPv4")} address, so delete the {GetRecord(family)} record";
        return $"{host} leads to {address}, but port 80 there isn't this server. {advice}. If the record is right, add --skip-dns-check.";
    }

    private static bool IsVersion6(IPAddress address) => address.AddressFamily == AddressFamily.InterNetworkV6;

    private static string GetRecord(AddressFamily family) => family == AddressFamily.InterNetworkV6 ? "AAAA" : "A";

    private static string DescribeOwn(IEnumerable<IPAddress> own, AddressFamily family) =>
        string.Join(", ", own.Where(address => address.AddressFamily == family)) is [_, ..] list
            ? $"the public address of this server (its interfaces have {list})"
            : "the public address of this server";

    private static List<IPAddress> ListOwnAddresses() =>
        [
            .. NetworkInterface
                .GetAllNetworkInterfaces()
                .SelectMany(network => network.GetIPProperties().UnicastAddresses)
                .Select(unicast => unicast.Address)
                .Where(address => !IPAddress.IsLoopback(address) && !address.IsIPv6LinkLocal),
        ];
}
