using System.Net;
using System.Text.Json;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Tests.DjangoApi;

public sealed class StatusTests(AdminApiFixture admin) : IClassFixture<AdminApiFixture>
{
    // No server uses the discard port.
    private const string NoDatabase = "Server=127.0.0.1;Port=9;User ID=nobody;Password=hidden-word;Database=admindb;Connection Timeout=2";
    private const string NoBroker = "amqp://nobody:hidden-word@127.0.0.1:9";

    [Fact]
    public async Task The_readiness_endpoint_returns_200() =>
        Assert.Equal(Answer.Json(HttpStatusCode.OK, """{"status":"ok"}"""), await Answer.GetAsync(admin.Http, "GET", "/ready"));

    [Fact]
    public async Task With_both_servers_the_status_is_healthy()
    {
        // The shared API has no worker, so the events of other tests degrade its health.
        var servers = await ServerPair.SharedAsync();
        await using var app = AdminApp.Start(await servers.CreateDatabaseAsync(Scenario.OpenAdmin), await servers.CreateVirtualHostAsync());
        using var http = app.NewClient();
        var healthy = Answer.Json(
            HttpStatusCode.OK,
            """{"status":"healthy","database":"connected","messaging":"connected","service":"admin"}"""
        );
        Assert.Equal(healthy, await Eventually.GetAsync(() => Answer.GetAsync(http, "GET", "/api/health"), answer => answer == healthy));
    }

    [Fact]
    public async Task Without_the_broker_the_status_is_degraded_and_requests_succeed()
    {
        var servers = await ServerPair.SharedAsync();
        await using var app = AdminApp.Start(await servers.CreateDatabaseAsync(), NoBroker);
        using var http = app.NewClient();
        Assert.Equal(
            Answer.Json(HttpStatusCode.OK, """{"status":"degraded","database":"connected","messaging":"disconnected","service":"admin"}"""),
            await Answer.GetAsync(http, "GET", "/api/health")
        );
    }

    [Fact]
    public async Task Without_the_database_the_status_is_unhealthy_without_details()
    {
        await using var app = AdminApp.Start(NoDatabase, NoBroker);
        using var http = app.NewClient();
        Assert.Equal(
            Answer.Json(
                HttpStatusCode.InternalServerError,
                """{"status":"unhealthy","database":"disconnected","messaging":"disconnected","service":"admin"}"""
            ),
            await Answer.GetAsync(http, "GET", "/api/health")
        );
    }

    [Theory]
    [InlineData(
        "application/json",
        "application/json",
        """{"detail":"The service is unavailable at the moment. Try again in a few seconds."}"""
    )]
    [InlineData(
        "application/problem+json",
        "application/problem+json",
        """{"type":"about:blank","title":"Service Unavailable","status":503,"detail":"The service is unavailable at the moment. Try again in a few seconds."}"""
    )]
    public async Task Without_the_database_requests_return_503_without_details(string accept, string contentType, string body)
    {
        await using var app = AdminApp.Start(NoDatabase, NoBroker);
        using var http = app.NewClient();
        Assert.Equal(new Answer(503, contentType, body), await Answer.GetAsync(http, "GET", "/api/products", headers: ("Accept", accept)));
    }

    [Fact]
    public async Task Metrics_have_the_Prometheus_format()
    {
        await using var app = AdminApp.Start(NoDatabase, NoBroker, (Scenario.DisableTelemetry.Key, "false"));
        using var http = app.NewClient();
        await Answer.GetAsync(http, "GET", "/alive");
        var answer = await Answer.GetAsync(http, "GET", "/metrics");
        Assert.StartsWith("text/plain", answer.ContentType, StringComparison.Ordinal);
        Assert.Contains("http_server_request_duration_seconds", answer.Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_OpenAPI_document_describes_all_routes_and_response_types()
    {
        var document = JsonElement.Parse((await Answer.GetAsync(admin.Http, "GET", "/openapi/v1.json")).Body);
        var operations = document
            .GetProperty("paths")
            .EnumerateObject()
            .SelectMany(path =>
                path.Value.EnumerateObject()
                    .Select(operation => (Name: $"{operation.Name.ToUpperInvariant()} {path.Name}", operation.Value))
            )
            .ToList();

        Assert.Equal(
            [
                "DELETE /api/products/{id}",
                "DELETE /api/v2/products/by-sku/{sku}",
                "DELETE /api/v2/products/{id}",
                "GET /api/health",
                "GET /api/products",
                "GET /api/products/{id}",
                "GET /api/products/{id}/visibility",
                "GET /api/user",
                "GET /api/v2/changes",
                "GET /api/v2/insights/campaigns",
                "GET /api/v2/insights/products",
                "GET /api/v2/insights/searches",
                "GET /api/v2/insights/sources",
                "GET /api/v2/likes",
                "GET /api/v2/products",
                "GET /api/v2/products/by-sku/{sku}",
                "GET /api/v2/products/{id}",
                "GET /ready",
                "PATCH /api/v2/products/by-sku/{sku}",
                "PATCH /api/v2/products/{id}",
                "POST /api/pictures",
                "POST /api/products",
                "POST /api/v2/products",
                "POST /api/v2/products/batch",
                "PUT /api/products/{id}",
                "PUT /api/products/{id}/visibility",
                "PUT /api/v2/products/by-sku/{sku}",
            ],
            operations.Select(operation => operation.Name).Order(StringComparer.Ordinal)
        );
        foreach (var (name, operation) in operations)
        {
            foreach (
                var response in operation
                    .GetProperty("responses")
                    .EnumerateObject()
                    .Where(response => response.Name is not ("204" or "304"))
            )
            {
                Assert.True(response.Value.TryGetProperty("content", out _), $"{name} {response.Name} has no content");
            }
        }
    }
}
