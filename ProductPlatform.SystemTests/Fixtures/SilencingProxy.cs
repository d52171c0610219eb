using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;

namespace ProductPlatform.SystemTests.Fixtures;

/// <summary>
/// A proxy to the broker that forwards a number of commands of its clients. From the next one on, it leaves all their connections open and
/// answers nothing, like a frozen broker. It disconnects from the broker, so that other clients get the queues and messages.
/// </summary>
internal sealed class SilencingProxy : IAsyncDisposable
{
    private const int ProtocolHeaderLength = 8;
    private const int FrameHeaderLength = 7;
    private const byte MethodFrame = 1;

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _forwarding = new();
    private readonly TaskCompletionSource<(int, int)> _unanswered = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Uri _broker;
    private readonly Task _accepting;
    private int _remaining;

    internal SilencingProxy(string broker, int commands)
    {
        _broker = new Uri(broker);
        _remaining = commands;
        _listener.Start();
        _accepting = AcceptAsync();
    }

    /// <summary>The URI of the broker through this proxy.</summary>
    internal string Address =>
        new UriBuilder(_broker) { Port = ((IPEndPoint)_listener.LocalEndpoint).Port }
            .Uri
            .AbsoluteUri;

    /// <summary>The AMQP 0-9-1 IDs of the first command that wasn't forwarded.</summary>
    internal Task<(int Class, int Method)> Unanswered => _unanswered.Task;

    private async Task AcceptAsync()
    {
        List<TcpClient> clients = [];
        List<Task> connections = [];
        try
        {
            while (true)
            {
                clients.Add(await _listener.AcceptTcpClientAsync());
                connections.Add(ForwardAsync(clients[^1]));
            }
        }
        catch (Exception ended) when (ended is SocketException or ObjectDisposedException or InvalidOperationException)
        {
            await Task.WhenAll(connections);
            clients.ForEach(client => client.Dispose());
        }
    }

    private async Task ForwardAsync(TcpClient client)
    {
        using var broker = new TcpClient();
        try
        {
            await broker.ConnectAsync(_broker.Host, _broker.Port, _forwarding.Token);
            client.NoDelay = true;
            broker.NoDelay = true;
            await Task.WhenAny(
                ForwardCommandsAsync(client.GetStream(), broker.GetStream()),
                broker.GetStream().CopyToAsync(client.GetStream(), _forwarding.Token)
            );
            if (!Unanswered.IsCompleted)
                client.Close();
        }
        catch (OperationCanceledException)
        {
            // The proxy is already silent.
        }
    }

    private async Task ForwardCommandsAsync(NetworkStream from, NetworkStream to)
    {
        var header = new byte[ProtocolHeaderLength];
        await from.ReadExactlyAsync(header, _forwarding.Token);
        await to.WriteAsync(header, _forwarding.Token);
        header = new byte[FrameHeaderLength];
        while (true)
        {
            await from.ReadExactlyAsync(header, _forwarding.Token);
            var payload = new byte[BinaryPrimitives.ReadInt32BigEndian(header.AsSpan(3)) + 1];
            await from.ReadExactlyAsync(payload, _forwarding.Token);
            if (header[0] == MethodFrame && Interlocked.Decrement(ref _remaining) < 0)
            {
                _unanswered.TrySetResult(
                    (BinaryPrimitives.ReadInt16BigEndian(payload), BinaryPrimitives.ReadInt16BigEndian(payload.AsSpan(2)))
                );
                await _forwarding.CancelAsync();
                return;
            }

            await to.WriteAsync((byte[])[.. header, .. payload], _forwarding.Token);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _forwarding.CancelAsync();
        _listener.Dispose();
        await _accepting;
        _forwarding.Dispose();
    }
}
