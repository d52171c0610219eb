using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.StaticAssets;
using Microsoft.Extensions.DependencyInjection;

namespace ProductPlatform.SystemTests.WebServers;

/// <summary>Requests all routes of a running API, so new ones are included automatically.</summary>
public abstract class CacheHeaderTests
{
    protected const string NotStored = "private, no-store";
    protected const string Revalidated = "no-cache";
    protected const string PrivateRevalidated = "private, no-cache";
    protected const string Shared = "public, max-age=0, s-maxage=1";

    private static readonly string[] Methods = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"];

    /// <summary>Asserts that each response has a rule, and that only a successful read or a shared 404 can be stored.</summary>
    protected static async Task AssertEveryResponseHasARuleAsync(HttpClient http, IServiceProvider services)
    {
        string[] others = ["/", "/unknown", "/admin/unknown", "/pictures/mug.svg", "/pictures/unknown.webp", "/flask//api/products"];
        var responses =
            from path in GetPaths(services, int.MaxValue).Concat(others)
            from method in Methods
            select (method, path, Accept: method == "HEAD" ? "text/html" : "*/*");
        List<string> wrong = [];
        foreach (var (method, path, accept) in responses)
        {
            var (status, rule) = await SendAsync(http, method, path, ("Accept", accept));
            var canBeStored = method is "GET" or "HEAD" && (status < 400 || (status, rule) is (404, Shared));
            if (canBeStored ? rule.Length == 0 : rule != NotStored)
                wrong.Add($"{method} {path}: {status} '{rule}'");
        }

        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }

    /// <summary>Returns the paths whose responses a cache may give to other clients. Styles and scripts are left out.</summary>
    protected static async Task<List<string>> FindNotPrivateAsync(HttpClient http, IServiceProvider services, int id)
    {
        List<string> paths = [];
        foreach (var path in GetPaths(services, id, withAssets: false))
        {
            if ((await SendAsync(http, "GET", path)).Rule is not (NotStored or PrivateRevalidated))
                paths.Add(path.ToLowerInvariant());
        }

        return [.. paths.Order(StringComparer.Ordinal)];
    }

    protected static async Task<(int Status, string Rule)> SendAsync(
        HttpClient http,
        string method,
        string path,
        params (string Name, string Value)[] headers
    )
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        foreach (var (name, value) in headers)
            request.Headers.Add(name, value);
        using var response = await http.SendAsync(request);
        return ((int)response.StatusCode, response.Headers.NonValidated.TryGetValues("Cache-Control", out var rule) ? $"{rule}" : "");
    }

    private static IEnumerable<string> GetPaths(IServiceProvider services, int id, bool withAssets = true)
    {
        var endpoints = services
            .GetRequiredService<EndpointDataSource>()
            .Endpoints.OfType<RouteEndpoint>()
            .ToLookup(endpoint => endpoint.Metadata.GetMetadata<StaticAssetDescriptor>() is not null);
        // All assets have the same handler.
        return endpoints[false]
            .Concat(endpoints[true].Take(withAssets ? 10 : 0))
            .Select(endpoint => Routes.GetAddress(endpoint, id))
            .Distinct();
    }
}

public sealed class MainCacheHeaderTests(MainApiFixture main) : CacheHeaderTests, IClassFixture<MainApiFixture>
{
    [Fact]
    public async Task Every_response_says_whether_it_may_be_stored()
    {
        await using var app = main.Start(main.Admin, ("AllowedHosts", "127.0.0.1"));
        using var http = app.NewClient();

        await AssertEveryResponseHasARuleAsync(http, app.Services);
        Assert.Equal((400, NotStored), await SendAsync(http, "GET", "/", ("Host", "other.example")));
        Assert.Equal((200, Revalidated), await SendAsync(http, "GET", "/flask/api/products"));
        Assert.Equal((200, Revalidated), await SendAsync(http, "GET", "/flask/api/products?after=0"));
        Assert.Equal((304, Revalidated), await SendAsync(http, "GET", "/flask/api/products", ("If-None-Match", "*")));
        Assert.Equal((416, NotStored), await SendAsync(http, "GET", "/pictures/mug.svg", ("Range", "bytes=1000000-")));
    }

    [Fact]
    public async Task The_likes_of_a_visitor_and_of_a_shopper_are_private()
    {
        var id = await main.AddProductAsync();
        await using var app = main.Start(main.Admin, ("Storefront:ApiKeys", "the-key-of-the-other-site"));
        using var http = app.NewClient();
        using var like = await http.PostAsync($"/products/{id}/like", null);
        using var page = await http.GetAsync($"/products/{id}");
        http.DefaultRequestHeaders.Authorization = new("Bearer", "the-key-of-the-other-site");

        Assert.Equal(NotStored, $"{page.Headers.NonValidated["Cache-Control"]}");
        Assert.Contains("Cookie", page.Headers.Vary);
        Assert.Equal((200, NotStored), await SendAsync(http, "GET", "/storefront/v1/shoppers/a/likes"));
        foreach (var path in new[] { "/", "/likes", "/hearts.css", "/hearts" })
            Assert.Equal((200, NotStored), await SendAsync(http, "GET", path));
    }

    [Theory]
    [InlineData("/products/2147483647", "text/html")]
    [InlineData("/products/2147483647", "*/*")]
    [InlineData("/storefront/v1/products/2147483647", "*/*")]
    public async Task The_404_of_a_shared_route_can_replace_the_stored_product(string path, string accept) =>
        Assert.Equal((404, Shared), await SendAsync(main.Http, "GET", path, ("Accept", accept), ("If-None-Match", "*")));
}

public sealed class AdminCacheHeaderTests(DashboardFixture dashboard) : CacheHeaderTests, IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task Every_response_says_whether_it_may_be_stored()
    {
        using var http = dashboard.App.NewClient();

        await AssertEveryResponseHasARuleAsync(http, dashboard.App.Services);
        Assert.Equal((200, Revalidated), await SendAsync(http, "GET", "/api/products"));
    }

    [Fact]
    public async Task Every_response_for_a_user_or_a_token_is_private()
    {
        using var user = await dashboard.VisitAsSuperuserAsync();
        using var client = dashboard.App.NewClient();
        client.DefaultRequestHeaders.Authorization = new("Bearer", await dashboard.AddTokenAsync(user.User!, "products:write"));
        var id = (int)(await client.ExpectAsync(201, "POST", "/api/v2/products", """{"title":"Kettle"}"""))["id"]!;

        Assert.DoesNotContain(await FindNotPrivateAsync(user.Http, dashboard.App.Services, id), path =>
            path.StartsWith("/admin", StringComparison.Ordinal)
        );
        Assert.DoesNotContain(await FindNotPrivateAsync(client, dashboard.App.Services, id), path =>
            !path.StartsWith("/scalar/", StringComparison.Ordinal)
        );
        Assert.Equal((200, PrivateRevalidated), await SendAsync(client, "GET", $"/api/v2/products/{id}"));
    }
}
