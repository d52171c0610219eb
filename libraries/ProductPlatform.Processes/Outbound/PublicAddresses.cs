using System.Net;
using System.Net.Sockets;

namespace ProductPlatform.Processes.Outbound;

/// <summary>Tells the addresses of the internet from those of this machine, its networks and its cloud (IANA's special-purpose registries).</summary>
public static class PublicAddresses
{
    private static readonly IPNetwork GlobalUnicast = IPNetwork.Parse("2000::/3");
    private static readonly IPNetwork Nat64 = IPNetwork.Parse("64:ff9b::/96");

    private static readonly IPNetwork[] Reserved =
    [
        .. Parse("0.0.0.0/8 10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 169.254.0.0/16 172.16.0.0/12 192.168.0.0/16"),
        .. Parse("192.0.0.0/24 192.0.2.0/24 192.88.99.0/24 198.18.0.0/15 198.51.100.0/24 203.0.113.0/24 224.0.0.0/3"),
        .. Parse("2001::/23 2001:db8::/32 2002::/16 3fff::/20"),
        // Azure offers the services of its platform at this address.
        .. Parse("168.63.129.16/32"),
    ];

    public static bool IsPublic(IPAddress address)
    {
        // Such an IPv6 address leads to the IPv4 address in its last bytes.
        if (address.AddressFamily == AddressFamily.InterNetworkV6 && (address.IsIPv4MappedToIPv6 || Nat64.Contains(address)))
            return IsPublic(new IPAddress(address.GetAddressBytes()[^4..]));

        return (address.AddressFamily == AddressFamily.InterNetwork || GlobalUnicast.Contains(address))
            && !Array.Exists(Reserved, network => network.Contains(address));
    }

    private static IEnumerable<IPNetwork> Parse(string networks) => networks.Split(' ').Select(network => IPNetwork.Parse(network));
}
