using System.Globalization;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Scenarios.Upgrade;

/// <summary>
/// An nginx load balancer in front of both APIs. When it reloads, it completes the current requests. It never retries, so a request to a
/// stopped process fails.
/// </summary>
internal sealed class Balancer : IAsyncDisposable
{
    private readonly Nginx _nginx = new();
    private HashSet<int> _workers = [];

    internal Uri AdminApi { get; } = new($"http://127.0.0.1:{LoopbackPort.Find()}");

    internal Uri MainApi { get; } = new($"http://127.0.0.1:{LoopbackPort.Find()}");

    /// <summary>Sends new requests to these processes and waits until the requests to all others are completed.</summary>
    internal async Task RouteAsync(IEnumerable<Replica> adminApis, IEnumerable<Replica> mainApis)
    {
        _nginx.Run(
            $"""
            # Without keep-alive, a request can't fail because nginx has just closed the connection.
            keepalive_timeout 0;
            proxy_next_upstream off;
            {Server("admin", AdminApi, adminApis)}
            {Server("main", MainApi, mainApis)}
            """
        );
        // The previous nginx workers exit when they have completed their requests.
        HashSet<int> now = [];
        await Eventually.IsTrueAsync(
            async () => (now = await WorkersAsync()).Count > 0 && !now.Overlaps(_workers),
            "nginx has reloaded and has completed its requests"
        );
        _workers = now;
    }

    public ValueTask DisposeAsync() => _nginx.DisposeAsync();

    private async Task<HashSet<int>> WorkersAsync() =>
        [
            .. (await File.ReadAllTextAsync($"/proc/{_nginx.Id}/task/{_nginx.Id}/children"))
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Select(id => int.Parse(id, CultureInfo.InvariantCulture)),
        ];

    private static string Server(string name, Uri listens, IEnumerable<Replica> processes) =>
        $$"""
            upstream {{name}} { {{string.Concat(processes.Select(process => $"server {process.Address.Authority} max_fails=0; "))}}}
            server { listen {{listens.Authority}}; location / { proxy_pass http://{{name}}; proxy_set_header Host $http_host; } }
            """;
}
