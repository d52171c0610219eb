using System.Net;
using System.Text.RegularExpressions;
using Dapper;
using Microsoft.EntityFrameworkCore;
using MySqlConnector;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Likes;

/// <summary>Tests the like routes of the shop with one cookie jar per visitor.</summary>
public sealed class VisitorLikeTests(MainApiFixture main) : IClassFixture<MainApiFixture>
{
    private readonly CookieContainer _cookies = new();

    [Fact]
    public async Task Every_visitor_can_like_while_Admin_is_down()
    {
        main.Admin.Answer = AdminStub.Text(HttpStatusCode.ServiceUnavailable, "");
        var id = await main.AddProductAsync();

        await Task.WhenAll(Enumerable.Range(0, 70).Select(_ => PostAsync(id, "like", new CookieContainer())));

        Assert.Equal(new Heart(71, true), await PostAsync(id, "like"));
    }

    [Fact]
    public async Task Both_requests_can_be_repeated_and_change_only_the_own_like()
    {
        var id = await main.AddProductAsync();
        await PostAsync(id, "like", new CookieContainer());

        List<Heart> answers = [];
        foreach (var action in (string[])["unlike", "like", "like", "unlike", "unlike", "like"])
            answers.Add(await PostAsync(id, action));

        Assert.Equal([new(1, false), new(2, true), new(2, true), new(1, false), new(1, false), new(2, true)], answers);
    }

    [Fact]
    public async Task Only_a_like_sets_a_cookie()
    {
        var id = await main.AddProductAsync();
        using var visitor = Open(_cookies);
        foreach (var path in (string[])["/", "/likes", $"/products/{id}"])
        {
            using var page = await visitor.GetAsync(path);
            Assert.Equal(
                (true, false, path == "/likes"),
                (page.IsSuccessStatusCode, page.Headers.Contains("Set-Cookie"), page.Headers.CacheControl?.NoStore)
            );
        }

        await PostAsync(id, "unlike");
        await PostAsync(await main.AddProductAsync(deletedAt: DateTime.UtcNow), "like");
        Assert.Empty(_cookies.GetAllCookies());

        using var liked = await visitor.PostWithoutTokenAsync($"/products/{id}/like");
        Assert.Matches(
            "^visitor-shop-.*; max-age=34560000; path=/; samesite=lax; httponly$",
            Assert.Single(liked.Headers.GetValues("Set-Cookie"))
        );
        Assert.Equal("""{"kind":"good","text":"You like this.","likes":1,"liked":true}""", await liked.Content.ReadAsStringAsync());
    }

    [Theory]
    [InlineData("alone=true", "/products/{id}")]
    [InlineData("mine=True&page=2", "/likes?page=2#p{id}")]
    [InlineData("since=2027-01-01&page=2", "/?since=2027-01-01&page=2#p{id}")]
    [InlineData("mine=true&products=3-x-1&sort=price", "/likes?products=3-1&sort=price#p{id}")]
    [InlineData("q=a%26b&category=K%C3%BCche&sort=-price&page=3", "/?q=a%26b&category=K%C3%BCche&sort=-price&page=3#p{id}")]
    [InlineData("sort=unknown&page=x&alone=maybe", "/#p{id}")]
    public async Task A_form_returns_to_its_page_with_a_message(string fields, string page)
    {
        var id = await main.AddProductAsync();
        using var handler = new SocketsHttpHandler { AllowAutoRedirect = false };
        using var browser = new HttpClient(handler)
        {
            BaseAddress = main.Http.BaseAddress,
            DefaultRequestHeaders = { { "Accept", "text/html" } },
        };
        using var form = new StringContent(fields, null, "application/x-www-form-urlencoded");

        using var response = await browser.PostAsync($"/products/{id}/like", form);

        Assert.Equal(HttpStatusCode.Found, response.StatusCode);
        Assert.Equal(page.Replace("{id}", $"{id}", StringComparison.Ordinal), response.Headers.Location!.OriginalString);
        Assert.Matches("data-message>You like this.", await browser.GetStringAsync($"/products/{id}"));
    }

    [Fact]
    public async Task The_form_of_a_browser_that_blocks_cookies_adds_no_like_and_says_why()
    {
        var id = await main.AddProductAsync();
        using var browser = new HttpClient(new SocketsHttpHandler { UseCookies = false })
        {
            BaseAddress = main.Http.BaseAddress,
            DefaultRequestHeaders = { { "Accept", "text/html" } },
        };
        using var form = new FormUrlEncodedContent([new("alone", "true"), new("check", "true")]);

        using var response = await browser.PostAsync($"/products/{id}/like", form);

        Assert.Contains("<h1>Hearts need cookies</h1>", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Equal(new Heart(1, true), await PostAsync(id, "like"));
    }

    [Fact]
    public async Task A_removal_without_a_cookie_does_not_report_success()
    {
        using var visitor = Open(_cookies);

        var answer = await Answer.GetAsync(visitor.Http, "POST", $"/products/{await main.AddProductAsync()}/unlike");

        Assert.StartsWith("""{"kind":"info","text":"Hearts need cookies.""", answer.Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_answer_to_the_script_has_the_language_of_the_browser()
    {
        var path = $"/products/{await main.AddProductAsync()}/like";
        using var visitor = Open(_cookies);

        var answer = await Answer.GetAsync(visitor.Http, "POST", path, headers: ("Accept-Language", "de"));

        Assert.Contains("Das gefällt Ihnen.", answer.Body, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Sec-Fetch-Site", "cross-site", 403)]
    [InlineData("Sec-Fetch-Site", "same-site", 403)]
    [InlineData("Sec-Fetch-Site", "same-origin", 200)]
    [InlineData("Origin", "https://other.example", 403)]
    [InlineData("Origin", "null", 403)]
    [InlineData("Origin", null, 200)]
    public async Task Requests_from_other_sites_are_refused(string header, string? value, int status)
    {
        var id = await main.AddProductAsync();
        using var visitor = Open(_cookies);
        visitor.Http.DefaultRequestHeaders.Add(header, value ?? main.Http.BaseAddress!.GetLeftPart(UriPartial.Authority));

        foreach (var action in (string[])["unlike", "like"])
            Assert.Equal(status, (await Answer.GetAsync(visitor.Http, "POST", $"/products/{id}/{action}")).Status);

        Assert.Equal(status == 200, await main.WithDatabaseAsync(db => db.Likes.AnyAsync(like => like.ProductId == id)));
        var page = await Answer.GetAsync(visitor.Http, "POST", $"/products/{id}/like", headers: ("Accept", "text/html"));
        Assert.Equal(status == 403, page.Body.Contains("It came from another site.", StringComparison.Ordinal));
    }

    [Fact]
    public async Task New_visitors_are_limited_per_product_and_a_changed_cookie_is_a_new_visitor()
    {
        await using var app = main.Start(main.Admin, ("LikeLimits:NewVisitorsPerHour", "1"));
        var full = await main.AddProductAsync();
        await PostAsync(full, "like", new CookieContainer(), app);
        await PostAsync(await main.AddProductAsync(), "like", _cookies, app);
        var cookie = Assert.Single(_cookies.GetAllCookies());

        foreach (var forged in (string[])["", "x", cookie.Value[..^4], cookie.Value + "=", cookie.Value + "==", cookie.Value + "%20"])
        {
            using var http = app.NewClient();
            http.DefaultRequestHeaders.Add("Cookie", $"{cookie.Name}={forged}");
            using var refused = await http.PostAsync($"/products/{full}/like", content: null);
            Assert.Equal(HttpStatusCode.TooManyRequests, refused.StatusCode);
            Assert.InRange(refused.Headers.RetryAfter!.Delta!.Value.TotalMinutes, 50, 60);
            Assert.Contains("Too many new visitors", await refused.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }

        Assert.Equal(new Heart(2, true), await PostAsync(full, "like", _cookies, app));
    }

    [Fact]
    public async Task A_visitor_keeps_the_likes_when_all_keys_are_replaced()
    {
        var id = await main.AddProductAsync();
        await PostAsync(id, "like");
        await main.WithDatabaseAsync(db => db.Database.ExecuteSqlAsync($"DELETE FROM protection_keys"));
        await using var app = main.Start(main.Admin);

        Assert.Equal(new Heart(1, true), await PostAsync(id, "like", _cookies, app));
        Assert.Equal(new Heart(0, false), await PostAsync(id, "unlike", _cookies, app));
    }

    [Fact]
    public async Task A_first_like_that_fails_sets_the_cookie_for_the_next_attempt()
    {
        var id = await main.AddProductAsync();
        await using var other = new MySqlConnection(main.Database);
        await other.OpenAsync();
        await using var transaction = await other.BeginTransactionAsync();
        await other.ExecuteAsync("SELECT id FROM product WHERE id = @id FOR UPDATE", new { id }, transaction);

        var failure = await Assert.ThrowsAsync<HttpRequestException>(() => PostAsync(id, "like"));

        Assert.Equal(HttpStatusCode.ServiceUnavailable, failure.StatusCode);
        Assert.StartsWith("visitor-shop-", Assert.Single(_cookies.GetAllCookies()).Name, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Hearts_of_the_unsigned_cookie_toggle_without_changing_a_count()
    {
        var id = await main.AddProductAsync();
        var other = new CookieContainer();
        await PostAsync(id, "like", other);
        var name = other.GetAllCookies()[0].Name.Replace("visitor", "likes", StringComparison.Ordinal);
        _cookies.Add(main.Http.BaseAddress!, new Cookie(name, $"x..0.-2147483648.2147483648.{id}.{id}"));

        Assert.Equal([id], await ReadFilledHeartsAsync($"/products/{id}"));
        Assert.Equal(new Heart(1, true), await PostAsync(id, "like"));
        Assert.Equal(new Heart(1, false), await PostAsync(id, "unlike"));
        Assert.Empty(await ReadFilledHeartsAsync("/likes"));
        Assert.Equal(new Heart(1, true), await PostAsync(id, "like"));
        Assert.Equal([id], await ReadFilledHeartsAsync("/likes"));
    }

    [Fact]
    public async Task My_likes_has_pages_with_the_latest_like_first_and_no_hidden_products()
    {
        List<int> ids = [];
        for (var count = 0; count < 26; count++)
        {
            ids.Insert(0, await main.AddProductAsync());
            await PostAsync(ids[0], "like");
        }

        await main.WithDatabaseAsync(db => db.Database.ExecuteSqlAsync($"UPDATE product SET deleted_at = NOW() WHERE id = {ids[0]}"));

        Assert.Equal(ids[1..25], await ReadFilledHeartsAsync("/likes"));
        Assert.Equal(ids[25..], await ReadFilledHeartsAsync("/likes?page=2"));
    }

    private async Task<List<int>> ReadFilledHeartsAsync(string path)
    {
        using var visitor = Open(_cookies);
        return
        [
            .. Regex
                .Matches(await visitor.ReadAsync(path), @"(?<=/products/)\d+(?=/unlike)")
                .Select(id => int.Parse(id.Value, provider: null)),
        ];
    }

    private async Task<Heart> PostAsync(int product, string action, CookieContainer? cookies = null, MainApp? app = null)
    {
        using var visitor = Open(cookies ?? _cookies, app);
        using var response = await visitor.Http.PostAsync($"/products/{product}/{action}", content: null);
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<Heart>())!;
    }

    private Visitor Open(CookieContainer cookies, MainApp? app = null) =>
        new(app?.ClientOptions.BaseAddress ?? main.Http.BaseAddress!, cookies: cookies);

    private sealed record Heart(int Likes, bool Liked);
}
