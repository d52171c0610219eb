using System.Net;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.DjangoApi;

/// <summary>Tests access to metrics, the API description and health details.</summary>
public sealed class ManagementTests(AdminApiFixture admin) : IClassFixture<AdminApiFixture>
{
    private const string Key = "sixteen-or-more-letters";
    private static readonly string[] Hidden = ["/metrics", "/openapi/v1.json"];

    [Fact]
    public async Task By_default_a_program_on_the_same_machine_gets_everything()
    {
        await using var app = admin.Start((Scenario.DisableTelemetry.Key, "false"));
        using var http = app.NewClient();
        foreach (var path in Hidden)
            Assert.Equal(200, (await Answer.GetAsync(http, "GET", path)).Status);
        Assert.Contains("\"checks\":{", (await Answer.GetAsync(http, "GET", "/health")).Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task By_default_proxies_and_pages_get_neither_metrics_nor_details()
    {
        await using var app = admin.Start(
            (Scenario.DisableTelemetry.Key, "false"),
            ("Proxy:KnownProxies", "127.0.0.1"),
            ("Proxy:PublicAddress", "https://admin.shop.example"),
            ("Internal:Secret", Key)
        );
        using var http = app.NewClient();
        (string, string)[] strangers =
        [
            ("X-Forwarded-For", "203.0.113.7"),
            ("X-Forwarded-For", "127.0.0.1"),
            ("X-Forwarded-Host", "admin.shop.example"),
            ("X-Forwarded-Proto", "https"),
            ("Forwarded", "for=203.0.113.7"),
            ("Host", "admin.shop.example"),
            ("Origin", "https://other.example"),
        ];

        foreach (var header in strangers)
        {
            Assert.Equal(404, (await Answer.GetAsync(http, "GET", "/metrics", headers: header)).Status);
            Assert.Matches("""^\{"status":"[a-z]+"\}$""", (await Answer.GetAsync(http, "GET", "/health", headers: header)).Body);
            Assert.Equal(200, (await Answer.GetAsync(http, "GET", "/openapi/v1.json", headers: header)).Status);
        }

        Assert.Equal(200, (await Answer.GetAsync(http, "GET", "/metrics")).Status);
        var ofServer = await Answer.GetAsync(
            http,
            "GET",
            "/health",
            headers: [("Host", "admin.shop.example"), ("Authorization", $"Bearer {Key}")]
        );
        Assert.Contains("\"checks\":{", ofServer.Body, StringComparison.Ordinal);
        using var asNginx = new HttpRequestMessage(HttpMethod.Get, "/metrics") { Version = HttpVersion.Version10 };
        using var refused = await http.SendAsync(asNginx);
        Assert.Equal(HttpStatusCode.NotFound, refused.StatusCode);
    }

    [Fact]
    public async Task With_a_key_configured_management_endpoints_require_it()
    {
        await using var app = admin.Start(("Management:Key", Key), (Scenario.DisableTelemetry.Key, "false"));
        using var http = app.NewClient();
        foreach (var path in Hidden)
        {
            using var refused = await Answer.SendAsync(http, "GET", path);
            Assert.Equal((HttpStatusCode.Unauthorized, "Bearer"), (refused.StatusCode, refused.Headers.WwwAuthenticate.ToString()));
            Assert.Equal(401, (await Answer.GetAsync(http, "GET", path, headers: ("Authorization", $"Bearer {Key[..^1]}"))).Status);
            Assert.Equal(200, (await Answer.GetAsync(http, "GET", path, headers: ("Authorization", $"Bearer {Key}"))).Status);
        }

        Assert.Matches("""^\{"status":"[a-z]+"\}$""", (await Answer.GetAsync(http, "GET", "/health")).Body);
        Assert.Contains(
            "\"checks\":{",
            (await Answer.GetAsync(http, "GET", "/health", headers: ("Authorization", $"Bearer {Key}"))).Body,
            StringComparison.Ordinal
        );
        Assert.Equal(200, (await Answer.GetAsync(http, "GET", "/api/products")).Status);
    }

    [Theory]
    [InlineData("Admin.Api", "admindb")]
    [InlineData("Main.Worker", "maindb")]
    public async Task With_a_management_port_the_endpoints_are_only_on_this_port(string project, string database)
    {
        var servers = await ServerPair.SharedAsync();
        var port = LoopbackPort.Find();
        await using var process = new ServiceProcess(
            project,
            new Dictionary<string, string?>
            {
                ["ASPNETCORE_ENVIRONMENT"] = "Development",
                [$"ConnectionStrings__{database}"] = await servers.CreateDatabaseAsync(),
                ["ConnectionStrings__messaging"] = await servers.CreateVirtualHostAsync(),
                ["Management__Port"] = $"{port}",
            }
        );
        await process.WaitUntilAliveAsync();
        using var open = new HttpClient { BaseAddress = new Uri(process.Url) };
        using var own = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}") };
        foreach (var path in Hidden.Where(path => project.EndsWith("Api", StringComparison.Ordinal) || path == "/metrics"))
        {
            Assert.Equal(404, (await Answer.GetAsync(open, "GET", path)).Status);
            Assert.Equal(404, (await Answer.GetAsync(open, "GET", path, headers: ("Host", $"127.0.0.1:{port}"))).Status);
            Assert.Equal(200, (await Answer.GetAsync(own, "GET", path)).Status);
        }

        Assert.DoesNotContain("checks", (await Answer.GetAsync(open, "GET", "/health")).Body, StringComparison.Ordinal);
        Assert.Contains("\"checks\":{", (await Answer.GetAsync(own, "GET", "/health")).Body, StringComparison.Ordinal);
        Assert.Equal(200, (await Answer.GetAsync(open, "GET", "/alive")).Status);
    }
}
