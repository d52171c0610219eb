using System.Globalization;
using System.Net;
using System.Net.Sockets;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.FlaskApi;

/// <summary>Tests a process whose database accepts connections but doesn't respond, as a suspended server does.</summary>
public sealed class SilentDatabaseTests : IDisposable
{
    private const int Threads = 8;

    private readonly TcpListener _database = new(IPAddress.Loopback, LoopbackPort.Find());

    public void Dispose() => _database.Dispose();

    [Fact]
    public async Task A_process_starts_although_the_database_does_not_respond()
    {
        _database.Start();
        await using var shop = StartShop(connectionTimeout: TimeSpan.FromSeconds(1));

        await shop.WaitUntilAliveAsync();

        Assert.False(shop.HasExited, shop.Output);
    }

    [Fact]
    public async Task A_process_stays_alive_while_more_pages_wait_for_the_database_than_it_has_threads()
    {
        // The database refuses connections during the start, so the pages also have to read the keys of the cookies.
        await using var shop = StartShop(connectionTimeout: TimeSpan.FromMinutes(10));
        await shop.WaitUntilAliveAsync();
        _database.Start();

        // The pages differ, because the cache combines requests for the same page.
        List<Task<string>> pages = [];
        for (var product = 1; product <= 2 * Threads; product++)
        {
            pages.Add(shop.RequestAsync(HttpMethod.Get, $"/products/{product}"));
            await Eventually.IsTrueAsync(async () => await CountOtherRequestsAsync(shop) >= pages.Count, $"page {product} waits");
        }

        Assert.Contains("StatusCode: 200", await shop.RequestAsync(HttpMethod.Get, "/alive"), StringComparison.Ordinal);
        Assert.DoesNotContain(pages, page => page.IsCompleted);
    }

    private ServiceProcess StartShop(TimeSpan connectionTimeout)
    {
        var port = ((IPEndPoint)_database.LocalEndpoint).Port;
        var database = $"Server=127.0.0.1;Port={port};User ID=u;Password=p;Database=d;Connection Timeout={connectionTimeout.TotalSeconds}";
        return new ServiceProcess(
            "Main.Api",
            [
                new("ASPNETCORE_ENVIRONMENT", "Development"),
                new("ConnectionStrings__messaging", "amqp://127.0.0.1:9"),
                new("ConnectionStrings__maindb", database),
                new("DOTNET_ThreadPool_ForceMaxWorkerThreads", $"0x{Threads:X}"),
            ]
        );
    }

    /// <summary>Counts the active requests of the service, without the request for the metrics.</summary>
    private static async Task<int> CountOtherRequestsAsync(ServiceProcess service)
    {
        var metrics = await service.RequestAsync(HttpMethod.Get, "/metrics");
        var gauges = metrics.Split('\n').Where(line => line.StartsWith("http_server_active_requests{", StringComparison.Ordinal));
        return gauges.Sum(line => int.Parse(line.Split(' ')[^1], CultureInfo.InvariantCulture)) - 1;
    }
}
