using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using ProductPlatform.Tests.Fixtures;

namespace ProductPlatform.Tests.FlaskApi;

/// <summary>Tests a process that starts while its database accepts connections but doesn't respond, as a suspended server does.</summary>
[Trait("Category", "Long")]
public sealed class SilentDatabaseTests
{
    [Fact]
    public async Task A_process_stays_alive_while_requests_wait_for_the_database()
    {
        using var database = new TcpListener(IPAddress.Loopback, 0);
        database.Start();
        var port = ((IPEndPoint)database.LocalEndpoint).Port;
        await using var shop = new ServiceProcess(
            "Main.Api",
            [
                new("ASPNETCORE_ENVIRONMENT", "Development"),
                new("ConnectionStrings__messaging", "amqp://127.0.0.1:9"),
                new("ConnectionStrings__maindb", $"Server=127.0.0.1;Port={port};User ID=u;Password=p;Database=d"),
            ]
        );
        await shop.WaitUntilAliveAsync();

        var pages = Enumerable.Range(0, 60).Select(_ => shop.RequestAsync(HttpMethod.Get, "/")).ToList();
        var (start, slowest) = (Stopwatch.GetTimestamp(), TimeSpan.Zero);
        while (Stopwatch.GetElapsedTime(start) < TimeSpan.FromSeconds(10))
        {
            var watch = Stopwatch.StartNew();
            Assert.Contains("healthy", await shop.RequestAsync(HttpMethod.Get, "/alive"), StringComparison.OrdinalIgnoreCase);
            slowest = slowest > watch.Elapsed ? slowest : watch.Elapsed;
            await Task.Delay(100);
        }

        Assert.DoesNotContain(pages, page => page.IsCompleted);

        Assert.True(slowest < TimeSpan.FromSeconds(3), $"/alive took {slowest}.");
    }
}
