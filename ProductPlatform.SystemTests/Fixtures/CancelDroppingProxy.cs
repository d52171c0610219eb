using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;

namespace ProductPlatform.SystemTests.Fixtures;

/// <summary>
/// A proxy to the broker that drops every <c>basic.cancel</c> of the broker, so that a client doesn't know that its consumer was canceled.
/// For the format of frames and methods, see AMQP 0-9-1, sections 2.3.5 and 1.8.
/// </summary>
internal sealed class CancelDroppingProxy : IAsyncDisposable
{
    private const int HeaderLength = 7;
    private const byte MethodFrame = 1;
    private const uint BasicCancel = (60 << 16) | 30;

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _ending = new();
    private readonly Uri _broker;
    private readonly Task _accepting;
    private int _dropped;

    internal CancelDroppingProxy(string broker)
    {
        _broker = new Uri(broker);
        _listener.Start();
        _accepting = AcceptAsync();
    }

    /// <summary>The URI of the broker through this proxy.</summary>
    internal string Address =>
        new UriBuilder(_broker) { Port = ((IPEndPoint)_listener.LocalEndpoint).Port }
            .Uri
            .AbsoluteUri;

    /// <summary>The number of dropped notifications.</summary>
    internal int DroppedCancels => Volatile.Read(ref _dropped);

    private async Task AcceptAsync()
    {
        List<Task> connections = [];
        try
        {
            while (true)
                connections.Add(ForwardAsync(await _listener.AcceptTcpClientAsync(_ending.Token)));
        }
        catch (OperationCanceledException)
        {
            await Task.WhenAll(connections);
        }
    }

    private async Task ForwardAsync(TcpClient accepted)
    {
        using var client = accepted;
        using var broker = new TcpClient();
        try
        {
            await broker.ConnectAsync(_broker.Host, _broker.Port, _ending.Token);
            await Task.WhenAny(
                client.GetStream().CopyToAsync(broker.GetStream(), _ending.Token),
                ForwardFramesAsync(broker.GetStream(), client.GetStream())
            );
        }
        catch (Exception ended) when (ended is IOException or SocketException or OperationCanceledException)
        {
            // One side has closed its connection. Disposing closes the other one.
        }
    }

    private async Task ForwardFramesAsync(NetworkStream from, NetworkStream to)
    {
        var header = new byte[HeaderLength];
        while (true)
        {
            await from.ReadExactlyAsync(header, _ending.Token);
            var frame = new byte[HeaderLength + BinaryPrimitives.ReadInt32BigEndian(header.AsSpan(3)) + 1];
            header.CopyTo(frame, 0);
            await from.ReadExactlyAsync(frame.AsMemory(HeaderLength), _ending.Token);
            if (header[0] == MethodFrame && BinaryPrimitives.ReadUInt32BigEndian(frame.AsSpan(HeaderLength)) == BasicCancel)
                Interlocked.Increment(ref _dropped);
            else
                await to.WriteAsync(frame, _ending.Token);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _ending.CancelAsync();
        _listener.Dispose();
        await _accepting;
        _ending.Dispose();
    }
}
