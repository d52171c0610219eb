using System.Net;
using System.Text.Json;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Tests.FlaskApi;

/// <summary>Tests the common behavior of all routes: methods, errors, CORS and health.</summary>
public sealed class ProtocolTests(MainApiFixture main) : IClassFixture<MainApiFixture>
{
    // No server uses the discard port.
    private const string NoDatabase = "Server=127.0.0.1;Port=9;User ID=nobody;Password=hidden-word;Database=maindb;Connection Timeout=2";
    private const string NoBroker = "amqp://nobody:hidden-word@127.0.0.1:9";

    [Theory]
    [InlineData("DELETE", "/flask/api/products", "GET,HEAD,OPTIONS")]
    [InlineData("GET", "/flask/api/products/1/like", "OPTIONS,POST")]
    [InlineData("BREW", "/ready", "GET,HEAD,OPTIONS")]
    public async Task An_unsupported_method_returns_the_allowed_ones(string verb, string path, string allowed)
    {
        using var response = await Answer.SendAsync(main.Http, verb, path);
        var answer = await Answer.FromAsync(response);
        Assert.Equal((405, "application/problem+json"), (answer.Status, answer.ContentType));
        Assert.Equal($"Method \"{verb}\" not allowed.", JsonElement.Parse(answer.Body).GetProperty("message").GetString());
        Assert.Equal(allowed, string.Join(',', response.Content.Headers.Allow.Order(StringComparer.Ordinal)));
    }

    [Theory]
    [InlineData("GET", "/flask/api/nothing")]
    [InlineData("POST", "/flask/api/nothing")]
    [InlineData("POST", "/flask/api/nothing.json")]
    public async Task An_unknown_path_returns_404_for_every_method(string verb, string path) =>
        Assert.Equal(Problem.Of(404, "Not Found", "Not found."), await Answer.GetAsync(main.Http, verb, path));

    [Theory]
    [InlineData("GET", "//flask/api/products", 200, null)]
    [InlineData("GET", "///flask/api/products?limit=1", 200, null)]
    [InlineData("POST", "//flask/api/products/{id}/like", 200, null)]
    [InlineData("GET", "/flask//api/products?limit=1", 308, "/flask/api/products?limit=1")]
    [InlineData("POST", "//flask/api//products/1//like", 308, "/flask/api/products/1/like")]
    [InlineData("GET", "//metrics", 404, null)]
    [InlineData("GET", "//evil.example/flask", 404, null)]
    public async Task Repeated_slashes_have_the_same_effect_as_in_Flask(string verb, string path, int status, string? location)
    {
        using var response = await Answer.SendAsync(
            main.Http,
            verb,
            $"{main.Http.BaseAddress!.GetLeftPart(UriPartial.Authority)}{path.Replace("{id}", $"{await main.AddProductAsync()}")}"
        );

        Assert.Equal((status, location), ((int)response.StatusCode, response.Headers.Location?.OriginalString));
    }

    [Fact]
    public async Task HEAD_returns_the_same_headers_as_GET()
    {
        foreach (var path in new[] { "/flask/api/products", "/flask/api/health", "/ready" })
        {
            using var get = await Answer.SendAsync(main.Http, "GET", path);
            using var head = await Answer.SendAsync(main.Http, "HEAD", path);
            Assert.Equal(
                (get.StatusCode, get.Content.Headers.ContentType, ""),
                (head.StatusCode, head.Content.Headers.ContentType, await head.Content.ReadAsStringAsync())
            );
            Assert.Equal(get.Headers.ETag, head.Headers.ETag);
        }
    }

    [Fact]
    public async Task Preflight_requests_are_supported()
    {
        using var response = await Answer.SendAsync(
            main.Http,
            "OPTIONS",
            "/flask/api/products/1/like",
            null,
            null,
            ("Origin", "https://shop.example"),
            ("Access-Control-Request-Method", "POST")
        );
        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
        Assert.Equal("*", Assert.Single(response.Headers.GetValues("Access-Control-Allow-Origin")));
    }

    [Fact]
    public async Task The_readiness_endpoint_returns_200() =>
        Assert.Equal(Answer.Json(HttpStatusCode.OK, """{"status":"ok"}"""), await Answer.GetAsync(main.Http, "GET", "/ready"));

    [Fact]
    public async Task With_both_servers_the_status_is_healthy()
    {
        // The shared API has no worker, so the events of other tests degrade its health.
        var servers = await ServerPair.SharedAsync();
        await using var app = MainApp.Start(
            await servers.CreateDatabaseAsync(Scenario.OpenMain),
            await servers.CreateVirtualHostAsync(),
            main.Admin.Address
        );
        using var http = app.NewClient();
        var healthy = Answer.Json(
            HttpStatusCode.OK,
            """{"status":"healthy","database":"connected","messaging":"connected","service":"main"}"""
        );
        Assert.Equal(
            healthy,
            await Eventually.GetAsync(() => Answer.GetAsync(http, "GET", "/flask/api/health"), answer => answer == healthy)
        );
    }

    [Fact]
    public async Task Without_the_broker_likes_are_accepted_and_the_status_is_degraded()
    {
        var servers = await ServerPair.SharedAsync();
        await using var app = MainApp.Start(await servers.CreateDatabaseAsync(), NoBroker, main.Admin.Address);
        using var http = app.NewClient();
        Assert.Equal(
            Answer.Json(HttpStatusCode.OK, """{"status":"degraded","database":"connected","messaging":"disconnected","service":"main"}"""),
            await Answer.GetAsync(http, "GET", "/flask/api/health")
        );
    }

    [Fact]
    public async Task Without_the_database_errors_have_no_details()
    {
        await using var app = MainApp.Start(NoDatabase, NoBroker, main.Admin.Address);
        using var http = app.NewClient();
        Assert.Equal(
            Answer.Json(
                HttpStatusCode.InternalServerError,
                """{"status":"unhealthy","database":"disconnected","messaging":"disconnected","service":"main"}"""
            ),
            await Answer.GetAsync(http, "GET", "/flask/api/health")
        );
        Assert.Equal(
            Problem.Of(503, "Service Unavailable", "The service is unavailable at the moment. Try again in a few seconds."),
            await Answer.GetAsync(http, "GET", "/flask/api/products")
        );
    }

    [Fact]
    public async Task The_OpenAPI_document_describes_all_routes_and_response_types()
    {
        var document = JsonElement.Parse((await Answer.GetAsync(main.Http, "GET", "/openapi/v1.json")).Body);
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
                "DELETE /storefront/v1/shoppers/{reference}/likes/{id}",
                "GET /flask/api/health",
                "GET /flask/api/products",
                "GET /ready",
                "GET /storefront/v1/filters",
                "GET /storefront/v1/pages",
                "GET /storefront/v1/pages/{slug}",
                "GET /storefront/v1/products",
                "GET /storefront/v1/products/{id}",
                "GET /storefront/v1/shop",
                "GET /storefront/v1/shoppers/{reference}/likes",
                "POST /flask/api/products/{id}/like",
                "PUT /storefront/v1/shoppers/{reference}/likes/{id}",
            ],
            operations.Select(operation => operation.Name).Order(StringComparer.Ordinal)
        );
        foreach (var (name, operation) in operations)
        {
            var responses = operation.GetProperty("responses").EnumerateObject();
            foreach (var response in responses.Where(response => response.Name is not ("204" or "304")))
                Assert.True(response.Value.TryGetProperty("content", out _), $"{name} {response.Name} has no content");
        }
    }

    [Theory]
    [InlineData("/scalar/", "text/html")]
    [InlineData("/pictures/mug.svg", "image/svg+xml")]
    public async Task The_shop_serves_its_pages_and_files(string path, string contentType)
    {
        var answer = await Answer.GetAsync(main.Http, "GET", path);
        Assert.Equal(200, answer.Status);
        Assert.StartsWith(contentType, answer.ContentType, StringComparison.Ordinal);
    }
}
