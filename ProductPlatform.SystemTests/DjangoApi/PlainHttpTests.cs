using System.Net;

namespace ProductPlatform.SystemTests.DjangoApi;

/// <summary>Tests requests that a trusted proxy reports as plain HTTP, although the public address has HTTPS.</summary>
public sealed class PlainHttpTests(AdminApiFixture admin) : IClassFixture<AdminApiFixture>
{
    private const string Origin = "https://admin.shop.example";

    private static readonly (string, string) Page = ("Accept", "text/html,*/*;q=0.8");
    private static readonly (string, string)[] Published = [("Proxy:PublicAddress", Origin), ("Proxy:KnownNetworks", "127.0.0.0/8")];

    [Fact]
    public async Task A_browser_ends_at_its_address_with_HTTPS_and_TLS_before_the_proxy_causes_no_loop()
    {
        await using var app = admin.Start(Published);
        using var http = app.NewClient();
        foreach (var path in (string[])["/admin/login", "/admin/login?next=%2Fadmin%3Fq%3D%C3%A4&x", "/admin/login?q=not-over-https"])
        {
            var marked = await FindTargetAsync(http, path, "http", Page);
            Assert.StartsWith(Origin + path, marked, StringComparison.Ordinal);

            Assert.Equal(Origin + path, await FindTargetAsync(http, marked![Origin.Length..], "https", Page));
            Assert.Null(await FindTargetAsync(http, path, "https", Page));
            Assert.Null(await FindTargetAsync(http, marked[Origin.Length..], "http", Page));
        }
    }

    [Fact]
    public async Task Programs_probes_and_browsers_behind_an_earlier_proxy_are_served()
    {
        await using var app = admin.Start(Published);
        using var http = app.NewClient();

        // Java's HttpURLConnection accepts HTML first.
        foreach (var path in (string[])["/api/products", "/ready", "/api/health"])
            Assert.Null(await FindTargetAsync(http, path, "http", Page));
        Assert.Null(await FindTargetAsync(http, "/admin/login", "http", ("Accept", "*/*")));
        Assert.Null(await FindTargetAsync(http, "/admin/login", scheme: null, Page));
        Assert.Null(await FindTargetAsync(http, "/admin/login", "http", Page, ("Sec-Fetch-Mode", "navigate")));
        Assert.Null(await FindTargetAsync(http, "/admin/login", "http", Page, ("X-Forwarded-For", "198.51.100.4")));
        Assert.Null(await FindTargetAsync(http, "/admin/login", "http", Page, ("CF-Visitor", """{"scheme":"https"}""")));
    }

    [Theory]
    [InlineData("Proxy:PublicAddress", "http://admin.shop.example")]
    [InlineData("Proxy:KnownNetworks", "10.0.0.0/8")]
    [InlineData("Proxy:Hops", "2")]
    public async Task Nothing_is_redirected_without_an_HTTPS_address_and_one_trusted_proxy(string key, string value)
    {
        await using var app = admin.Start([.. Published, (key, value)]);
        using var http = app.NewClient();

        Assert.Null(await FindTargetAsync(http, "/admin/login", "http", Page));
    }

    /// <returns>Null if the request is served.</returns>
    private static async Task<string?> FindTargetAsync(HttpClient http, string path, string? scheme, params (string, string)[] headers)
    {
        (string, string)[] forwarded = scheme is null ? [] : [("X-Forwarded-For", "203.0.113.9"), ("X-Forwarded-Proto", scheme)];
        using var response = await Answer.SendAsync(http, "GET", path, headers: [.. headers, .. forwarded]);
        if (response.StatusCode == HttpStatusCode.OK)
            return null;

        Assert.Equal(HttpStatusCode.TemporaryRedirect, response.StatusCode);
        Assert.True(response.Headers.CacheControl!.NoStore);
        return response.Headers.Location!.OriginalString;
    }
}
