using System.ComponentModel.DataAnnotations;
using System.Net;
using System.Net.Sockets;

namespace ProductPlatform.Processes.Outbound;

/// <summary>The inner exception of a request to a host that is neither public nor allowed.</summary>
public sealed class HostNotAllowedException(string host) : Exception($"The address of {host} isn't public.");

/// <summary>The settings of requests to addresses that users supply.</summary>
public abstract class OutboundOptions : IValidatableObject
{
    /// <summary>Host names, addresses and networks that aren't public, but may be called. Commas separate them.</summary>
    public string AllowedHosts { get; set; } = "";

    private string[] Entries => AllowedHosts.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext) =>
        Entries
            .Where(entry => Uri.CheckHostName(entry) == UriHostNameType.Unknown && !IPNetwork.TryParse(entry, out _))
            .Select(entry => new ValidationResult(
                $"'{entry}' is no host name, address or network. Write it without a scheme and a port.",
                [nameof(AllowedHosts)]
            ));

    /// <summary>Whether a request may connect to an address that the name of a host has resolved to.</summary>
    public bool Allows(string host, IPAddress address) =>
        PublicAddresses.IsPublic(address)
        || Array.Exists(Entries, entry =>
            entry.Equals(host, StringComparison.OrdinalIgnoreCase)
            || (IPAddress.TryParse(entry, out var allowed) && allowed.Equals(address))
            || (IPNetwork.TryParse(entry, out var network) && network.Contains(address))
        );

    /// <summary>
    /// Creates a client that checks each address at the moment of connecting, because a name can resolve differently each time. It follows
    /// no redirect, and uses no proxy, which would connect in its place.
    /// </summary>
    public HttpClient CreateClient(bool reusesConnections = true) =>
        new(
            new SocketsHttpHandler
            {
                ConnectCallback = ConnectAsync,
                ConnectTimeout = TimeSpan.FromSeconds(10),
                PooledConnectionLifetime = reusesConnections ? TimeSpan.FromMinutes(1) : TimeSpan.Zero,
                MaxResponseDrainSize = 64 * 1024,
                AllowAutoRedirect = false,
                UseProxy = false,
                UseCookies = false,
                ActivityHeadersPropagator = null,
            }
        )
        {
            DefaultRequestHeaders = { { "User-Agent", "ProductPlatform" } },
        };

    private async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken)
    {
        var host = context.DnsEndPoint.Host;
        var found = IPAddress.TryParse(host, out var literal) ? [literal] : await Dns.GetHostAddressesAsync(host, cancellationToken);
        var allowed = Array.FindAll(found, address => Allows(host, address));
        if (allowed.Length == 0)
            throw new HostNotAllowedException(host);

        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(allowed, context.DnsEndPoint.Port, cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
