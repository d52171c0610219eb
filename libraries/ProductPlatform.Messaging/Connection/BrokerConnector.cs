using Microsoft.Extensions.Configuration;

namespace ProductPlatform.Messaging.Connection;

/// <summary>
/// Opens connections to a broker, or to one node of a cluster. It stays with a node that works. The client's own list of endpoints would
/// wait for a silent node again and again.
/// </summary>
public sealed class BrokerConnector(ConnectionFactory factory, IReadOnlyList<Uri> nodes)
{
    private static readonly TimeSpan NodeTimeout = TimeSpan.FromSeconds(4);

    /// <summary>Starts at random, so that the processes spread over the nodes.</summary>
    private volatile int _preferred = Random.Shared.Next(nodes.Count);

    /// <summary>Creates a connector for a process that doesn't register the messaging services.</summary>
    internal static BrokerConnector Create(string address, IConfiguration configuration)
    {
        var nodes = BrokerAddress.Find(address, configuration);
        var factory = new ConnectionFactory { Uri = nodes[0], AutomaticRecoveryEnabled = false };
        BrokerAddress.Configure(factory, configuration);
        return new BrokerConnector(factory, nodes);
    }

    /// <exception cref="BrokerUnreachableException">No node accepts the connection.</exception>
    internal async Task<IConnection> ConnectAsync(string name, CancellationToken cancellationToken)
    {
        if (nodes.Count == 1)
            return await WaitAsync(factory.CreateConnectionAsync(name, cancellationToken), Timeout.InfiniteTimeSpan, cancellationToken);

        List<Exception> failures = [];
        foreach (var node in Enumerable.Range(_preferred, nodes.Count).Select(number => number % nodes.Count))
        {
            // Prefer the next node until this one has answered, because the caller may give up first.
            _preferred = node + 1;
            var connecting = factory.CreateConnectionAsync([GetEndpoint(nodes[node])], name, cancellationToken);
            try
            {
                var connection = await WaitAsync(connecting, NodeTimeout, cancellationToken);
                _preferred = node;
                return connection;
            }
            catch (Exception exception) when (exception is BrokerUnreachableException or TimeoutException or OperationCanceledException)
            {
                cancellationToken.ThrowIfCancellationRequested();
                failures.Add(exception);
            }
        }

        throw new BrokerUnreachableException(new AggregateException(failures));
    }

    /// <summary>Connects for a command or page, whose user gets the message of the exception.</summary>
    /// <exception cref="BrokerUnavailableException">No node accepts the connection.</exception>
    internal async Task<IConnection> ConnectForOperatorAsync(string name, CancellationToken cancellationToken)
    {
        try
        {
            return await ConnectAsync(name, cancellationToken);
        }
        catch (BrokerUnreachableException exception)
        {
            var hosts = string.Join(", ", nodes.Select(GetEndpoint).Select(node => $"{node.HostName}:{node.Port}"));
            throw new BrokerUnavailableException(
                $"The broker at {hosts} cannot be reached ({BrokerFailure.GetReason(exception)}). "
                    + $"Start it, or set ConnectionStrings__{MessagingExtensions.ConnectionName} or RABBIT_MQ_URL to its address.",
                exception
            );
        }
    }

    /// <summary>The client ignores the token during most of the handshake, and then waits for the connection to close.</summary>
    private static async Task<IConnection> WaitAsync(Task<IConnection> connecting, TimeSpan timeout, CancellationToken cancellationToken)
    {
        try
        {
            return await connecting.WaitAsync(timeout, cancellationToken);
        }
        catch (Exception exception) when (exception is TimeoutException or OperationCanceledException)
        {
            _ = CloseLateAsync(connecting);
            throw;
        }
    }

    /// <summary>Closes a connection that opens after the caller has continued without it.</summary>
    private static async Task CloseLateAsync(Task<IConnection> connecting)
    {
        await ((Task)connecting).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (connecting.IsCompletedSuccessfully)
            await connecting.Result.CloseWithTimeoutAsync();
    }

    /// <summary>Each node has its own TLS options, because its certificate is verified against its own name.</summary>
    private AmqpTcpEndpoint GetEndpoint(Uri node)
    {
        var tls = new SslOption(node.Host, factory.Ssl.CertPath, factory.Ssl.Enabled)
        {
            CertPassphrase = factory.Ssl.CertPassphrase,
            Version = factory.Ssl.Version,
            CertificateValidationCallback = factory.Ssl.CertificateValidationCallback,
        };
        return new AmqpTcpEndpoint(node.Host, node.Port, tls, factory.MaxInboundMessageBodySize);
    }
}
