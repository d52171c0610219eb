using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using MySqlConnector;

namespace ProductPlatform.TestEnvironment.Servers;

/// <summary>
/// A TCP proxy on loopback for a database server. It can close a connection after a commit but before the response, and it can send new
/// connections to another server, like a change of a DNS record.
/// </summary>
internal sealed class DatabaseProxy : IAsyncDisposable
{
    // A COM_QUERY packet with a commit: 4 bytes of header, 1 byte for the command, then the statement.
    private const int MaxCommitLength = 64;

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stopping = new();
    private readonly ConcurrentDictionary<TcpClient, TcpClient> _connections = new();
    private readonly Task _accepting;
    private volatile int _serverPort;
    private int _commitsUntilLoss;
    private int _lostCommits;
    private int _generation;

    internal DatabaseProxy(int serverPort)
    {
        _serverPort = serverPort;
        _listener.Start();
        _accepting = AcceptAsync();
    }

    internal int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    /// <summary>The port of the server for new connections.</summary>
    internal int ServerPort
    {
        get => _serverPort;
        set => _serverPort = value;
    }

    /// <summary>Called after the server has committed and before the client loses its connection.</summary>
    internal Action? OnCommitLost { get; set; }

    /// <summary>Commits wait for this task, like those of a server without a majority of its cluster.</summary>
    internal Task CommitGate { get; set; } = Task.CompletedTask;

    /// <summary>The number of commits whose response the client has not received.</summary>
    internal int LostCommits => Volatile.Read(ref _lostCommits);

    /// <summary>
    /// Returns the connection string with the address of this proxy. The connection is not encrypted, so that the proxy can recognize
    /// commits.
    /// </summary>
    internal string Through(string connectionString) =>
        new MySqlConnectionStringBuilder(connectionString)
        {
            Server = IPAddress.Loopback.ToString(),
            Port = (uint)Port,
            SslMode = MySqlSslMode.None,
            AllowPublicKeyRetrieval = true,
        }.ConnectionString;

    /// <summary>
    /// Closes the connection of a later commit after the server has committed and before the client receives the response.
    /// </summary>
    /// <param name="after">The number of commits to let through first.</param>
    internal void LoseNextCommit(int after = 0) => Volatile.Write(ref _commitsUntilLoss, after + 1);

    /// <summary>Forwards the responses to all commits again.</summary>
    internal void StopLosingCommits() => Volatile.Write(ref _commitsUntilLoss, 0);

    /// <summary>Ends all connections at once: a client that has lost one can't use another, nor one that was still being opened.</summary>
    internal void CloseConnections()
    {
        Interlocked.Increment(ref _generation);
        foreach (var (client, server) in _connections)
        {
            client.Close();
            server.Close();
        }
    }

    private async Task AcceptAsync()
    {
        List<Task> connections = [];
        try
        {
            while (true)
                connections.Add(ForwardAsync(await _listener.AcceptTcpClientAsync(_stopping.Token)));
        }
        catch (OperationCanceledException)
        {
            await Task.WhenAll(connections);
        }
    }

    private async Task ForwardAsync(TcpClient accepted)
    {
        using var client = accepted;
        using var server = new TcpClient();
        var generation = Volatile.Read(ref _generation);
        try
        {
            await server.ConnectAsync(IPAddress.Loopback, ServerPort, _stopping.Token);
            client.NoDelay = server.NoDelay = true;
            _connections[client] = server;
            var connection = new Connection(this, generation, client.GetStream(), server.GetStream());
            await await Task.WhenAny(connection.SendAsync(_stopping.Token), connection.ReceiveAsync(_stopping.Token));
        }
        catch (Exception exception)
            when (exception
                    is IOException
                        or SocketException
                        or OperationCanceledException
                        or ObjectDisposedException
                        or InvalidOperationException
            )
        {
            // One side has closed its connection. Disposing closes the other one.
        }
        finally
        {
            _connections.TryRemove(client, out _);
        }
    }

    private static bool IsCommit(ReadOnlySpan<byte> request) =>
        request.Length < MaxCommitLength
        && Encoding.ASCII.GetString(request).TrimEnd(';').EndsWith("commit", StringComparison.OrdinalIgnoreCase);

    private bool IsCommitToLose(ReadOnlySpan<byte> request) =>
        Volatile.Read(ref _commitsUntilLoss) > 0 && IsCommit(request) && Interlocked.Decrement(ref _commitsUntilLoss) == 0;

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        CloseConnections();
        _listener.Dispose();
        await _accepting;
        _stopping.Dispose();
    }

    private sealed class Connection(DatabaseProxy proxy, int generation, NetworkStream client, NetworkStream server)
    {
        private volatile bool _losesResponse;

        internal async Task SendAsync(CancellationToken cancellationToken)
        {
            var buffer = new byte[65536];
            while (await client.ReadAsync(buffer, cancellationToken) is > 0 and var length)
            {
                if (generation != Volatile.Read(ref proxy._generation))
                    return;
                if (IsCommit(buffer.AsSpan(0, length)))
                    await proxy.CommitGate.WaitAsync(cancellationToken);
                _losesResponse = proxy.IsCommitToLose(buffer.AsSpan(0, length));
                await server.WriteAsync(buffer.AsMemory(0, length), cancellationToken);
            }
        }

        internal async Task ReceiveAsync(CancellationToken cancellationToken)
        {
            var buffer = new byte[65536];
            while (await server.ReadAsync(buffer, cancellationToken) is > 0 and var length)
            {
                if (_losesResponse)
                {
                    Interlocked.Increment(ref proxy._lostCommits);
                    proxy.OnCommitLost?.Invoke();
                    return;
                }

                await client.WriteAsync(buffer.AsMemory(0, length), cancellationToken);
            }
        }
    }
}
