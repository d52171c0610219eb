using System.Net.Sockets;
using System.Text;
using Admin.Data.Users;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Logs;

/// <summary>Tests that normal operation logs no warnings or errors.</summary>
public sealed class EverydayLogTests : IAsyncLifetime
{
    /// <summary>Each service calls only those before it.</summary>
    private static readonly string[] Projects = ["Admin.Api", "Main.Worker", "Admin.Worker", "Main.Api"];
    private readonly List<ServiceProcess> _processes = [];
    private Scenario _scenario = null!;

    private ServiceProcess Admin => _processes[0];

    private ServiceProcess Shop => _processes[3];

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        await using (var db = _scenario.OpenAdmin())
        {
            db.Users.Add(new User { Name = "Only One", Email = "one@example.org" });
            await db.SaveChangesAsync();
        }

        foreach (var project in Projects)
            _processes.Add(new ServiceProcess(project, Environment()));
        await Task.WhenAll(_processes.Select(process => process.WaitUntilAliveAsync()));
    }

    public async Task DisposeAsync()
    {
        await StopAsync();
        await _scenario.DisposeAsync();
    }

    [Fact]
    public async Task Starts_duplicate_likes_disconnected_clients_and_stops_log_no_errors()
    {
        Assert.Contains(
            "Created",
            await Admin.RequestAsync(HttpMethod.Post, "/api/products", """{"title":"t","image":"i"}"""),
            StringComparison.Ordinal
        );
        await LikeAsync("success");
        await LikeAsync("You already liked this product.");
        foreach (var request in (string[])["GET /flask/api/products", "GET /?q=t", "GET /sitemap.xml", "POST /flask/api/products/1/like"])
            await DisconnectAsync(Shop, $"{request} HTTP/1.1\r\nHost: shop\r\nContent-Length: 0\r\n\r\n");
        await DisconnectAsync(Admin, "GET /api/products?limit=5 HTTP/1.1\r\nHost: admin\r\n\r\n");
        foreach (var (process, head) in Forms())
        {
            await DisconnectAsync(process, $"{head}Content-Length: 9\r\n\r\nid=");
            Assert.StartsWith("HTTP/1.1 400 ", await BreakAsync(process, head), StringComparison.Ordinal);
        }

        await LikeAsync("You already liked this product.");

        var problems = (await StopAsync()).SelectMany(ConsoleLog.FindProblems).ToList();
        Assert.True(problems.Count == 0, string.Join('\n', problems));
    }

    private Task LikeAsync(string expected) =>
        Eventually.IsTrueAsync(
            async () =>
                (await Shop.RequestAsync(HttpMethod.Post, "/flask/api/products/1/like")).Contains(expected, StringComparison.Ordinal),
            $"the like is answered with {expected}"
        );

    private IEnumerable<(ServiceProcess Process, string Head)> Forms()
    {
        const string form = "HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/x-www-form-urlencoded\r\n";
        yield return (Shop, $"POST /products/1/like {form}");
        yield return (Shop, $"POST /products/1/like {form}Accept: text/html\r\n");
        yield return (Admin, $"POST /admin/login {form}");
        yield return (Admin, $"POST /api/products {form}");
        yield return (Admin, "POST /api/products HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n");
    }

    /// <summary>Sends a body that doesn't match its header. The reader throws the same exception as for a disconnected client.</summary>
    private static async Task<string> BreakAsync(ServiceProcess process, string head)
    {
        var address = new Uri(process.Url);
        using var client = new TcpClient();
        await client.ConnectAsync(address.Host, address.Port);
        await client.Client.SendAsync(Encoding.ASCII.GetBytes($"{head}Transfer-Encoding: chunked\r\n\r\nno chunk\r\n"));
        using var answer = new StreamReader(client.GetStream());
        return await answer.ReadLineAsync() ?? "";
    }

    /// <summary>Sends a request a few times and disconnects before the response.</summary>
    private static async Task DisconnectAsync(ServiceProcess process, string request)
    {
        var address = new Uri(process.Url);
        for (var times = 0; times < 20; times++)
        {
            using var client = new TcpClient();
            await client.ConnectAsync(address.Host, address.Port);
            await client.Client.SendAsync(Encoding.ASCII.GetBytes(request));
            // Reset every second connection, like a browser that exits.
            client.LingerState = new LingerOption(enable: times % 2 == 0, seconds: 0);
        }
    }

    /// <returns>The output of each service.</returns>
    private async Task<List<string>> StopAsync()
    {
        foreach (var process in Enumerable.Reverse(_processes))
            await process.DisposeAsync();
        var output = _processes.Select(process => process.Output).ToList();
        _processes.Clear();
        return output;
    }

    private Dictionary<string, string?> Environment() =>
        new()
        {
            ["ASPNETCORE_ENVIRONMENT"] = "Development",
            ["ConnectionStrings__admindb"] = _scenario.AdminDatabase,
            ["ConnectionStrings__maindb"] = _scenario.MainDatabase,
            ["ConnectionStrings__messaging"] = _scenario.Broker,
            ["services__admin-api__http__0"] = _processes.FirstOrDefault()?.Url,
            ["services__main-worker__http__0"] = _processes.Find(process => process.Project == "Main.Worker")?.Url,
            ["Internal__Secret"] = "sixteen-or-more-letters",
        };
}
