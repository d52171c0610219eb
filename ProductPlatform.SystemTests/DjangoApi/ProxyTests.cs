using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ProductPlatform.SystemTests.DjangoApi;

/// <summary>
/// Tests requests through a proxy that terminates TLS: links must be correct for clients, and forged headers must have no effect.
/// </summary>
public sealed class ProxyTests(AdminApiFixture admin) : IClassFixture<AdminApiFixture>
{
    private static readonly (string, string) Known = ("Proxy:KnownProxies", NginxProxy.Address);
    private static readonly (string, string) TwoSignIns = ("RateLimits:SignInsPerMinute", "2");
    private static readonly (string, string)[] Production = [("environment", "Production"), ("SECRET_NAME", "")];

    [Theory]
    [InlineData("nginx")]
    [InlineData("traefik")]
    [InlineData("aws")]
    [InlineData("kubernetes")]
    public async Task Redirects_use_HTTPS(string kind)
    {
        await using var app = admin.Start([Known, .. Production]);
        await using var nginx = await NginxProxy.StartAsync(app.ClientOptions.BaseAddress);
        using var http = nginx.NewClient(kind, "127.0.0.3");
        await admin.CreateProductAsync();
        await admin.CreateProductAsync();

        using var dashboard = await http.GetAsync("/admin");
        using var login = await http.GetAsync("/admin/login");
        using var list = await http.GetAsync("/api/products?limit=1");

        Assert.Equal("/admin/login?next=%2Fadmin", dashboard.Headers.Location!.OriginalString);
        Assert.All(Set(login), cookie => Assert.Contains("; secure", cookie, StringComparison.OrdinalIgnoreCase));
        Assert.True(login.Headers.Contains("Strict-Transport-Security"));
        Assert.StartsWith("<https://", Assert.Single(list.Headers.GetValues("Link")), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("nginx")]
    [InlineData("traefik")]
    [InlineData("aws")]
    [InlineData("kubernetes")]
    public async Task Forged_addresses_do_not_bypass_rate_limits_or_affect_other_clients(string kind)
    {
        await using var app = admin.Start(Known, TwoSignIns);
        await using var nginx = await NginxProxy.StartAsync(app.ClientOptions.BaseAddress);
        using var one = nginx.NewClient(kind, "127.0.0.3");
        using var other = nginx.NewClient(kind, "127.0.0.4");

        Assert.Equal([400, 400, 429], await SignInAsync(one, 3));
        Assert.Equal([400], await SignInAsync(other, 1));
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("Proxy:KnownProxies", "192.0.2.1")]
    [InlineData("Proxy:KnownNetworks", "10.0.0.0/8, fd00::/8")]
    public async Task Forwarded_headers_from_unknown_senders_are_ignored(string key, string value)
    {
        await using var app = admin.Start([TwoSignIns, .. key.Length > 0 ? [(key, value)] : Array.Empty<(string, string)>()]);
        using var http = app.NewClient();

        Assert.Equal([400, 400, 429], await SignInAsync(http, 3));
        using var login = await Answer.SendAsync(http, "GET", "/admin/login", headers: ("X-Forwarded-Proto", "https"));
        Assert.All(login.Headers.GetValues("Set-Cookie"), cookie =>
            Assert.DoesNotContain("; secure", cookie, StringComparison.OrdinalIgnoreCase)
        );
    }

    [Theory]
    [InlineData("Proxy:KnownNetworks", "127.0.0.0/8")]
    [InlineData("ForwardedHeaders_Enabled", "true")] // ASPNETCORE_FORWARDEDHEADERS_ENABLED
    public async Task A_proxy_in_a_known_network_is_trusted(string key, string value)
    {
        await using var app = admin.Start((key, value), TwoSignIns);
        using var http = app.NewClient();

        Assert.Equal([400, 400, 400], await SignInAsync(http, 3));
    }

    [Fact]
    public async Task ASPNETCORE_FORWARDEDHEADERS_ENABLED_trusts_only_private_networks()
    {
        string[] inside = ["10.1.2.3", "172.31.0.1", "192.168.0.1", "100.100.0.9", "127.0.0.1", "::1", "fd12::1"];
        string[] outside = ["172.32.0.1", "100.128.0.1", "203.0.113.9", "2001:db8::1"];
        await using var app = admin.Start(("ForwardedHeaders_Enabled", "true"));

        var networks = app.Services.GetRequiredService<IOptions<ForwardedHeadersOptions>>().Value.KnownIPNetworks;

        Assert.Equal(inside, inside.Concat(outside).Where(sender => networks.Any(network => network.Contains(IPAddress.Parse(sender)))));
    }

    [Fact]
    public async Task A_response_that_contains_the_host_of_the_request_is_private()
    {
        await admin.CreateProductAsync();
        await admin.CreateProductAsync();

        using var dashboard = await SendAsync(admin.Http, "/admin", "evil.example");
        using var list = await SendAsync(admin.Http, "/api/products?limit=1", "evil.example");

        Assert.Equal("/admin/login?next=%2Fadmin", dashboard.Headers.Location!.OriginalString);
        Assert.StartsWith(
            "<http://evil.example/api/products?limit=1&after=",
            Assert.Single(list.Headers.GetValues("Link")),
            StringComparison.Ordinal
        );
        Assert.True(list.Headers.CacheControl!.Private);
    }

    [Fact]
    public async Task A_configured_public_URL_has_priority_over_the_host_of_the_request()
    {
        await using var app = admin.Start(
            ("Proxy:PublicAddress", "https://admin.shop.example/"),
            ("Storefront:Address", "https://shop.example")
        );
        using var http = app.NewClient();
        await admin.CreateProductAsync();
        await admin.CreateProductAsync();

        using var login = await SendAsync(http, "/admin/login", "evil.example");
        using var list = await SendAsync(http, "/api/products?limit=1", "evil.example");

        Assert.All(Set(login), cookie => Assert.Contains("; secure", cookie, StringComparison.OrdinalIgnoreCase));
        Assert.StartsWith(
            "<https://admin.shop.example/api/products?limit=1&after=",
            Assert.Single(list.Headers.GetValues("Link")),
            StringComparison.Ordinal
        );
        Assert.True(list.Headers.CacheControl!.NoStore);
    }

    [Theory]
    [InlineData("//evil.example")]
    [InlineData("/admin/\r\nSet-Cookie: a=b")]
    [InlineData("https://evil.example/admin")]
    public async Task An_invalid_return_URL_redirects_to_the_dashboard(string back)
    {
        using var visitor = admin.App.NewVisitor();

        using var response = await visitor.PostAsync("/admin/preferences", ("theme", "dark"), ("back", back));

        Assert.Equal("/admin", response.Headers.Location!.OriginalString);
    }

    [Fact]
    public async Task A_return_URL_is_encoded_or_ignored_if_it_is_too_long()
    {
        using var visitor = admin.App.NewVisitor();

        using var encoded = await visitor.PostAsync("/admin/preferences", ("theme", "dark"), ("back", "/admin/products?q=ä"));
        using var tooLong = await visitor.PostAsync(
            "/admin/preferences",
            ("theme", "dark"),
            ("back", "/admin/products?q=" + new string('ä', 400))
        );

        Assert.Equal(
            ("/admin/products?q=%C3%A4", "/admin"),
            (encoded.Headers.Location!.OriginalString, tooLong.Headers.Location!.OriginalString)
        );
    }

    /// <summary>
    /// Tries to sign in with a different forged address each time. Without a token the request is rejected, but it counts.
    /// </summary>
    private static async Task<List<int>> SignInAsync(HttpClient http, int tries)
    {
        List<int> statuses = [];
        for (var i = 1; i <= tries; i++)
        {
            using var response = await Answer.SendAsync(
                http,
                "POST",
                "/admin/login",
                "",
                "application/x-www-form-urlencoded",
                ("X-Forwarded-For", $"203.0.113.{i}"),
                ("X-Real-IP", $"203.0.113.{i}")
            );
            statuses.Add((int)response.StatusCode);
        }

        return statuses;
    }

    /// <summary>Returns the names of the cookies that the response sets, without deleted ones.</summary>
    private static List<string> Set(HttpResponseMessage response)
    {
        var cookies = response
            .Headers.GetValues("Set-Cookie")
            .Where(cookie => !cookie.Contains("01 Jan 1970", StringComparison.Ordinal))
            .ToList();
        Assert.NotEmpty(cookies);
        return cookies;
    }

    private static Task<HttpResponseMessage> SendAsync(HttpClient http, string path, string host) =>
        http.SendAsync(new HttpRequestMessage(HttpMethod.Get, path) { Headers = { Host = host } });
}
