using System.Net.Sockets;
using System.Text;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Fixtures;

/// <summary>Clients that send a request, receive the start of the response, and stop reading.</summary>
internal sealed class SlowReaders : IDisposable
{
    private readonly List<Socket> _sockets = [];

    private SlowReaders() { }

    /// <summary>Starts the clients and waits until each one has received the first bytes.</summary>
    /// <param name="address">The address of the service.</param>
    /// <param name="path">The path. Its response must be larger than the socket buffers.</param>
    /// <param name="count">The number of clients.</param>
    /// <param name="cookies">The value of the Cookie header.</param>
    /// <returns>The clients, and the start of each status line.</returns>
    /// <exception cref="TimeoutException">The service has stopped answering the remaining clients.</exception>
    public static async Task<(SlowReaders Readers, string[] Answers)> StartAsync(Uri address, string path, int count, string cookies = "")
    {
        var readers = new SlowReaders();
        var requests = Enumerable.Range(0, count).Select(_ => readers.RequestAsync(address, path, cookies)).ToList();
        try
        {
            // Each answer has the whole timeout, so a busy machine isn't taken for a blocked service.
            var waiting = requests.ToHashSet();
            while (waiting.Count > 0)
                waiting.Remove(await Task.WhenAny(waiting).WaitAsync(Eventually.Timeout));
            return (readers, await Task.WhenAll(requests));
        }
        catch
        {
            readers.Dispose();
            throw;
        }
    }

    public void Dispose() => _sockets.ForEach(socket => socket.Dispose());

    private async Task<string> RequestAsync(Uri address, string path, string cookies)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { ReceiveBufferSize = 4096 };
        lock (_sockets)
            _sockets.Add(socket);
        await socket.ConnectAsync(address.Host, address.Port);
        await socket.SendAsync(Encoding.ASCII.GetBytes($"GET {path} HTTP/1.1\r\nHost: {address.Authority}\r\nCookie: {cookies}\r\n\r\n"));
        var start = new byte["HTTP/1.1 200".Length];
        await new NetworkStream(socket).ReadExactlyAsync(start);
        return Encoding.ASCII.GetString(start);
    }
}
