using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.Sockets;
using System.Text;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Scenarios.Injection;

/// <summary>
/// Clients that request long lists and exports and read only a few bytes per second. When the connection is closed, they send another
/// request.
/// </summary>
internal sealed class SlowReaders(Fleet fleet, ChaosOptions options)
{
    private const string UserName = "slow-reader";
    private static readonly string[] AdminPaths =
    [
        "/api/products",
        "/admin/products/export?format=csv",
        "/admin/products/export?format=json",
    ];
    private static readonly string[] MainPaths = ["/flask/api/products"];
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The time after which a client sends another request. While it reads buffered data, it doesn't notice that the service has closed the
    /// connection.
    /// </summary>
    private static readonly TimeSpan MaxReadTime = TimeSpan.FromSeconds(15);

    private readonly ConcurrentDictionary<string, int> _counts = new(AdminPaths.Concat(MainPaths).ToDictionary(Reads, _ => 0));
    private string _cookies = "";

    /// <summary>The number of responses by path.</summary>
    internal IReadOnlyDictionary<string, int> Counts => _counts;

    /// <summary>Adds the user that downloads the exports.</summary>
    internal static Task AddUserAsync(Scenario scenario) => Staff.AddAsync(scenario, UserName);

    /// <summary>Signs in. Call it before the faults start; all replicas accept the session.</summary>
    internal async Task SignInAsync() => _cookies = await Staff.SignInAsync(fleet.AdminApi[0].Address, UserName);

    internal Task RunAsync(CancellationToken stopping) =>
        Task.WhenAll(Enumerable.Range(0, options.SlowReaders).Select(reader => ReadAsync(reader, stopping)));

    private static string Reads(string path) => $"read slowly: {path}";

    private async Task ReadAsync(int reader, CancellationToken stopping)
    {
        var random = options.RandomFor($"slow reader {reader}");
        while (!stopping.IsCancellationRequested)
        {
            var (replicas, paths) = reader % 2 == 0 ? (fleet.MainApi, MainPaths) : (fleet.AdminApi, AdminPaths);
            try
            {
                await ReadOnceAsync(replicas[random.Next(replicas.Length)].Address, paths[random.Next(paths.Length)], stopping);
            }
            catch (Exception cut) when (cut is SocketException or IOException or OperationCanceledException)
            {
                // A fault or the service closed the connection. The service doesn't wait for slow clients.
            }

            await Task.Delay(Pause, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task ReadOnceAsync(Uri address, string path, CancellationToken stopping)
    {
        // With a small buffer, the service notices that the client is slow.
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { ReceiveBufferSize = 4096 };
        await socket.ConnectAsync(address.Host, address.Port, stopping);
        await using var stream = new NetworkStream(socket);
        await stream.WriteAsync(
            Encoding.ASCII.GetBytes($"GET {path} HTTP/1.1\r\nHost: {address.Authority}\r\nCookie: {_cookies}\r\n\r\n"),
            stopping
        );
        var bytes = new byte["HTTP/1.1 200".Length];
        await stream.ReadExactlyAsync(bytes, stopping);
        var status = Encoding.ASCII.GetString(bytes)[^3..];
        _counts.AddOrUpdate(status == "200" ? Reads(path) : $"{Reads(path)} ({status})", 1, (_, count) => count + 1);
        var started = Stopwatch.GetTimestamp();
        while (status == "200" && Stopwatch.GetElapsedTime(started) < MaxReadTime && await stream.ReadAsync(bytes, stopping) > 0)
            await Task.Delay(Pause, stopping);
    }
}
