using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace ProductPlatform.Server.Servers;

/// <summary>Many providers translate the public address of a server to a private one. A connection to it then arrives at this machine.</summary>
internal static class ForwardingProbe
{
    private const int HttpPort = 80;

    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ArrivalTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Looks for the connection in the system's table, so it works with any web server, and without one.</summary>
    public static async Task<bool> ArrivesAsync(IPAddress address, CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(ConnectTimeout);
        try
        {
            using var listener = Listeners.IsUsed(HttpPort) ? null : TcpListener.Create(HttpPort);
            listener?.Start();
            var earlier = ListPeers();
            using var client = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            await client.ConnectAsync(address, HttpPort, timeout.Token);
            // Apache accepts a connection only after its first byte.
            await client.SendAsync("G"u8.ToArray(), timeout.Token);

            // A translation keeps the port of the sender, or gives it the public address.
            var port = ((IPEndPoint)client.LocalEndPoint!).Port;
            bool HasArrived() => ListPeers().Except(earlier).Any(peer => peer.Port == port || Normalize(peer.Address).Equals(address));
            return await Waiting.UntilAsync(() => Task.FromResult(HasArrived()), ArrivalTimeout, cancellationToken);
        }
        catch (Exception exception)
            when (exception is SocketException or OperationCanceledException && !cancellationToken.IsCancellationRequested)
        {
            return false;
        }
    }

    private static IPAddress Normalize(IPAddress address) => address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;

    private static List<IPEndPoint> ListPeers() =>
        [
            .. IPGlobalProperties
                .GetIPGlobalProperties()
                .GetActiveTcpConnections()
                .Where(connection => connection.LocalEndPoint.Port == HttpPort)
                .Select(connection => connection.RemoteEndPoint),
        ];
}
