using System.Globalization;
using System.Net;
using System.Text.Json;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using CliWrap;
using CliWrap.Buffered;
using MySqlConnector;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.AppHost;

/// <summary>Tests a new shop in Production, which has one administrator and no other users.</summary>
public sealed class ProductionLikeTests : IAsyncLifetime
{
    private const string Password = "generated-0001-words";
    private const string Worker = "admin-worker";

    private readonly PlatformFixture _platform = new();
    private readonly List<Visitor> _visitors = [];
    private SecretsServer _aws = null!;

    private Uri Shop => _platform.App.GetEndpoint("main-api", "http");

    private Uri Admin => _platform.App.GetEndpoint("admin-api", "http");

    public async Task InitializeAsync()
    {
        _aws = await SecretsServer.StartAsync();
        Requires.NativeServers();
        await _platform.StartAsync(_aws.ClientVariables, "--environment=Production", $"--Parameters:admin-password={Password}");
    }

    public async Task DisposeAsync()
    {
        _visitors.ForEach(visitor => visitor.Dispose());
        await _platform.DisposeAsync();
        await _aws.DisposeAsync();
    }

    [Fact]
    public async Task Of_150_visitors_50_take_their_like_back_and_all_counts_are_100_although_a_worker_and_the_broker_are_killed()
    {
        Assert.Contains("The shop has no products", await RunSmokeTestAsync(), StringComparison.Ordinal);
        using var staff = new Visitor(Admin);
        Assert.Equal("/admin", await staff.SignInAsync("admin", Password));
        var id = (await ShownProduct.AddAsync(staff, Shop)).Id;
        var like = $"/products/{id}/like";
        var unlike = $"/products/{id}/unlike";
        _visitors.AddRange(Enumerable.Range(0, 150).Select(_ => new Visitor(Shop)));

        await ClickAsync(_visitors[..50], like, isLiked: true);
        await Task.WhenAll(ClickAsync(_visitors[50..90], like, isLiked: true), KillWorkerAsync());
        await Task.WhenAll(ClickAsync(_visitors[40..65], unlike, isLiked: false), _platform.RabbitMq.KillAsync());
        await ClickAsync(_visitors[90..], like, isLiked: true);
        await _platform.RabbitMq.StartAsync();
        Assert.True((await _platform.App.ResourceCommands.ExecuteCommandAsync(Worker, KnownResourceCommands.StartCommand)).Success);
        await ClickAsync(_visitors[125..], unlike, isLiked: false);

        await WaitUntilAppliedAsync(events: 200);
        await AssertCountsAsync(staff, id, 100);
        Assert.Contains("Liking by two visitors works.", await RunSmokeTestAsync(), StringComparison.Ordinal);
        await WaitUntilAppliedAsync(events: 204);
        await AssertCountsAsync(staff, id, 100);
        Assert.Equal(0, _aws.Reads);
    }

    private static Task ClickAsync(IEnumerable<Visitor> visitors, string path, bool isLiked) =>
        Parallel.ForEachAsync(visitors, new ParallelOptions { MaxDegreeOfParallelism = 8 }, async (visitor, token) =>
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, path) { Headers = { { "Accept", "application/json" } } };
            using var response = await visitor.Http.SendAsync(request, token);
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
            Assert.Equal(isLiked, (await response.Content.ReadFromJsonAsync<JsonElement>(token)).GetProperty("liked").GetBoolean());
        });

    private async Task KillWorkerAsync()
    {
        var notifications = _platform.App.ResourceNotifications;
        Assert.True(notifications.TryGetCurrentState(Worker, out var state));
        var processId = state.Snapshot.Properties.Single(property => property.Name == "executable.pid").Value;
        ProcessSignals.Send(Convert.ToInt32(processId, CultureInfo.InvariantCulture), ProcessSignal.Kill);
        await notifications.WaitForResourceAsync(Worker, KnownResourceStates.TerminalStates).WaitAsync(Eventually.Timeout);
    }

    /// <summary>Waits for all events, because Admin's count can pass through the expected value before the last one.</summary>
    private async Task WaitUntilAppliedAsync(int events)
    {
        await using var connection = new MySqlConnection(await _platform.App.GetConnectionStringAsync("admindb"));
        await connection.OpenAsync();
        await using var count = new MySqlCommand("SELECT COUNT(*) FROM inbox", connection);
        await Eventually.IsTrueAsync(
            async () => (long)(await count.ExecuteScalarAsync())! >= events,
            $"Admin has applied {events} events",
            TimeSpan.FromMinutes(3)
        );
    }

    private async Task AssertCountsAsync(Visitor staff, int id, int expected)
    {
        Assert.Equal(expected, (await ReadProductAsync(staff)).Likes);
        Assert.Contains($"data-likes=\"{id}\">{expected}<", await staff.ReadAsync("/admin/products"), StringComparison.Ordinal);
        using var shopper = new Visitor(Shop);
        await shopper.WaitForShownLikesAsync(id, expected);
    }

    private static async Task<ListedProduct> ReadProductAsync(Visitor staff) =>
        Assert.Single((await staff.Http.GetFromJsonAsync<ListedProduct[]>("/api/products"))!);

    /// <summary>Waits for the health first. After a start of the broker, it is degraded until all queues are seen to have consumers.</summary>
    private async Task<string> RunSmokeTestAsync()
    {
        await WaitUntilHealthyAsync(Shop, "/flask/api/health");
        await WaitUntilHealthyAsync(Admin, "/api/health");
        var script = Cli.Wrap(Path.Combine(Repository.Root, "deploy", "ci", "smoke-test"));
        return (await script.WithArguments([Shop.ToString(), Admin.ToString()]).ExecuteBufferedAsync()).StandardOutput;
    }

    private static async Task WaitUntilHealthyAsync(Uri service, string path)
    {
        using var client = new Visitor(service);
        await Eventually.GetAsync(ReadAsync, health => health.Contains("\"status\":\"healthy\"", StringComparison.Ordinal));

        async Task<string> ReadAsync()
        {
            using var response = await client.GetAsync(path);
            return await response.Content.ReadAsStringAsync();
        }
    }

    private sealed record ListedProduct(int Likes);
}
