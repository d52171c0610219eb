using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace ProductPlatform.Server.Installing;

/// <summary>Checks that every address of a host name leads to this server, because a certificate authority can try any of them.</summary>
internal static class DnsCheck
{
    private const int HttpPort = 80;

    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(5);

    public static async Task<string?> FindProblemAsync(string host, CancellationToken cancellationToken)
    {
        var own = NetworkInterface
            .GetAllNetworkInterfaces()
            .SelectMany(network => network.GetIPProperties().UnicastAddresses)
            .Select(unicast => unicast.Address)
            .ToList();
        var reachable = own.Where(address => !IPAddress.IsLoopback(address) && !address.IsIPv6LinkLocal);
        var advice =
            $"the public address of this server (its interfaces have {string.Join(", ", reachable.DefaultIfEmpty(IPAddress.Loopback))})";
        IPAddress[] addresses;
        try
        {
            addresses = await Dns.GetHostAddressesAsync(host, cancellationToken);
        }
        catch (SocketException)
        {
            return $"{host} has no address in the DNS. Add an A record with {advice}. A new record can take some minutes.";
        }

        // /etc/hosts often gives the server's own name a loopback address, which says nothing about the DNS.
        if (addresses.All(IPAddress.IsLoopback))
            Console.WriteLine($"The DNS of {host} can't be checked, because /etc/hosts has the name. It must lead to {advice}.");

        foreach (var address in addresses.Except(own).Where(address => !IPAddress.IsLoopback(address)))
        {
            if (Listeners.IsUsed(HttpPort))
            {
                Console.WriteLine(
                    $"{host} leads to {address}, which no interface has. That is right only if the address is forwarded to this server."
                );
            }
            else if (!await LeadsHereAsync(address, cancellationToken))
            {
                var record = address.AddressFamily == AddressFamily.InterNetworkV6 ? "AAAA" : "A";
                return $"{host} leads to {address}, but port {HttpPort} there isn't this server. Set its {record} record to {advice}, and "
                    + "open the ports 80 and 443 in your provider's firewall. If the record is right, add --skip-dns-check.";
            }
        }

        return null;
    }

    /// <summary>Many providers translate the public address to a private one. A connection to it then arrives at this machine.</summary>
    private static async Task<bool> LeadsHereAsync(IPAddress address, CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(ProbeTimeout);
        try
        {
            using var listener = TcpListener.Create(HttpPort);
            listener.Start();
            using var client = new TcpClient(address.AddressFamily);
            await client.ConnectAsync(address, HttpPort, timeout.Token);
            using var arrived = await listener.AcceptSocketAsync(timeout.Token);
            return true;
        }
        catch (Exception exception)
            when (exception is SocketException or OperationCanceledException && !cancellationToken.IsCancellationRequested)
        {
            return false;
        }
    }
}
