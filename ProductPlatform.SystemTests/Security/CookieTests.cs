using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Security;

/// <summary>Tests two platforms with two services each on the same host in one browser. Browsers don't separate cookies by port.</summary>
[Trait("Category", "BothServers")]
public sealed class CookieTests(DashboardFixture dashboard) : IAsyncLifetime, IClassFixture<DashboardFixture>
{
    private readonly DashboardFixture _otherDashboard = new();
    private readonly MainApiFixture _shop = new();
    private readonly MainApiFixture _otherShop = new();
    private readonly CookieContainer _cookies = new();

    public Task InitializeAsync() => Task.WhenAll(_otherDashboard.InitializeAsync(), _shop.InitializeAsync(), _otherShop.InitializeAsync());

    public async Task DisposeAsync()
    {
        await _otherDashboard.DisposeAsync();
        await _shop.DisposeAsync();
        await _otherShop.DisposeAsync();
    }

    [Fact]
    public async Task Signing_out_of_another_platform_or_service_does_not_end_a_session()
    {
        using var first = await SignInAsync(dashboard);
        using var second = await SignInAsync(_otherDashboard);
        await OpenShopsAsync();

        Assert.Equal(200, await first.StatusAsync("/admin"));
        Assert.Equal(200, await second.StatusAsync("/admin"));
        Assert.Equal(302, await first.PostStatusAsync("/admin/logout"));
        Assert.Equal(302, await first.StatusAsync("/admin"));
        Assert.Equal(200, await second.StatusAsync("/admin"));
    }

    [Fact]
    public async Task A_form_stays_valid_after_opening_other_platforms_or_services()
    {
        using var first = await SignInAsync(dashboard);
        using var second = await SignInAsync(_otherDashboard);
        var token = await first.FieldAsync("/admin/products/add", "__RequestVerificationToken");
        var product = await OpenShopsAsync();
        await second.ReadAsync("/admin/products/add");

        using var added = await first.PostWithoutTokenAsync(
            "/admin/products/add",
            ("title", "t"),
            ("image", "i"),
            ("__RequestVerificationToken", token)
        );
        Assert.Equal(HttpStatusCode.Redirect, added.StatusCode);

        using var http = Browser(_shop.Http.BaseAddress!);
        Assert.Contains($"/products/{product}/unlike", await http.GetStringAsync("/likes"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Messages_are_shown_only_in_their_platform()
    {
        using var first = await SignInAsync(dashboard);
        using var second = await SignInAsync(_otherDashboard);
        await first.PostStatusAsync("/admin/products/add", ("title", "only in the first"), ("image", "i"));

        Assert.DoesNotContain("only in the first", await second.ReadAsync("/admin"), StringComparison.Ordinal);
        Assert.Contains("only in the first", await first.ReadAsync("/admin"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Cookies_of_the_services_differ_in_name_and_path()
    {
        using var first = await SignInAsync(dashboard);
        await first.PostStatusAsync("/admin/preferences", ("theme", "dark"));
        await OpenShopsAsync();

        var cookies = _cookies.GetAllCookies();
        Assert.Equal(["antiforgery", "device", "session", "theme"], Names(cookies.Where(cookie => cookie.Path == "/admin"), "-admin-"));
        Assert.Equal(["visitor", "visitor"], Names(cookies.Where(cookie => cookie.Path == "/"), "-shop-"));
        Assert.Equal(cookies.Count, cookies.Select(cookie => cookie.Name).Distinct().Count());
    }

    [Fact]
    public async Task All_replicas_of_a_platform_use_the_same_cookie_names()
    {
        using var visitor = await SignInAsync(dashboard);
        await using var replica = dashboard.Start();
        using var elsewhere = replica.NewVisitor(cookies: _cookies);

        Assert.Equal(200, await elsewhere.StatusAsync("/admin"));
        Assert.Single(_cookies.GetAllCookies(), cookie => cookie.Name.StartsWith("session", StringComparison.Ordinal));
    }

    [Fact]
    public async Task With_HTTPS_all_cookies_have_a_security_prefix()
    {
        using var certificate = SelfSigned();
        await using var app = dashboard.StartWith(certificate);
        var user = await dashboard.AddUserAsync();
        using var visitor = app.NewVisitor(user, _cookies);
        Assert.NotNull(await visitor.SignInAsync(user.UserName!, TestPassword.Text));
        await visitor.PostStatusAsync("/admin/preferences", ("theme", "dark"));

        Assert.All(_cookies.GetAllCookies(), cookie =>
            Assert.True(
                cookie.Secure && cookie.Name.StartsWith("__Secure-", StringComparison.Ordinal) && cookie.Path == "/admin",
                cookie.Name
            )
        );
        Assert.Equal(200, await visitor.StatusAsync("/admin"));
        await using var shop = _shop.StartWith(certificate);
        using var handler = new SocketsHttpHandler();
        handler.SslOptions.RemoteCertificateValidationCallback = (_, served, _, _) =>
            served?.GetCertHashString() == certificate.GetCertHashString();
        using var http = new HttpClient(handler) { BaseAddress = shop.ClientOptions.BaseAddress };
        using var page = await http.PostAsync($"/products/{await _shop.AddProductAsync()}/like", content: null);
        Assert.All(page.Headers.GetValues("Set-Cookie"), cookie => Assert.Matches("^__Host-.*; secure", cookie));
    }

    [Fact]
    public async Task With_HTTPS_a_session_cookie_without_the_prefix_is_ignored()
    {
        using var certificate = SelfSigned();
        await using var app = dashboard.StartWith(certificate);
        using var visitor = await SignInAsync(dashboard);
        var plain = visitor.CookieHeader;
        foreach (var header in (string[])[plain, plain.Replace("session-", "__Secure-session-", StringComparison.Ordinal)])
        {
            using var tossed = app.NewVisitor(cookies: new CookieContainer());
            using var request = new HttpRequestMessage(HttpMethod.Get, "/admin") { Headers = { { "Cookie", header } } };
            using var response = await tossed.Http.SendAsync(request);
            Assert.Equal(header == plain ? HttpStatusCode.Redirect : HttpStatusCode.OK, response.StatusCode);
        }
    }

    private async Task<Visitor> SignInAsync(DashboardFixture fixture)
    {
        var user = await fixture.AddUserAsync(user => user.IsSuperuser = true);
        var visitor = fixture.App.NewVisitor(user, _cookies);
        Assert.Equal("/admin", await visitor.SignInAsync(user.UserName!, TestPassword.Text));
        return visitor;
    }

    /// <summary>Likes a product in both shops and returns that of the first one.</summary>
    private async Task<int> OpenShopsAsync()
    {
        var product = await _shop.AddProductAsync();
        using var shop = Browser(_shop.Http.BaseAddress!);
        using var other = Browser(_otherShop.Http.BaseAddress!);
        await Answer.GetAsync(shop, "POST", $"/products/{product}/like");
        await Answer.GetAsync(other, "POST", $"/products/{await _otherShop.AddProductAsync()}/like");
        return product;
    }

    private HttpClient Browser(Uri address) => new(new SocketsHttpHandler { CookieContainer = _cookies }) { BaseAddress = address };

    private static IEnumerable<string> Names(IEnumerable<Cookie> cookies, string service) =>
        cookies.Select(cookie => cookie.Name[..cookie.Name.IndexOf(service, StringComparison.Ordinal)]).Order(StringComparer.Ordinal);

    private static X509Certificate2 SelfSigned()
    {
        using var key = RSA.Create(2048);
        var request = new CertificateRequest("CN=127.0.0.1", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        using var certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        return X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), null);
    }
}
