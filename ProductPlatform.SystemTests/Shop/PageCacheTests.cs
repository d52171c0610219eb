using System.IO.Compression;
using System.Net;
using Microsoft.AspNetCore.OutputCaching;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using ProductPlatform.Search;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Shop;

[Trait("Category", "BothServers")]
public sealed class PageCacheTests(MainApiFixture main) : IClassFixture<MainApiFixture>
{
    private const string Filled = "aria-pressed=\"true\"";

    [Fact]
    public async Task A_visitor_sees_their_like_at_once_on_another_replica_while_others_get_the_cached_page()
    {
        var path = $"/products/{await main.AddProductAsync()}";
        await using var first = StartWithoutExpiry();
        await using var second = StartWithoutExpiry();
        using var visitor = second.NewClient();
        using var other = second.NewClient();
        await StoreAsync(other, path);
        var shared = await other.GetStringAsync(path);

        using var like = await visitor.PostAsync(new Uri(first.ClientOptions.BaseAddress, $"{path}/like"), null);
        using var own = await visitor.GetAsync(path);

        Assert.Matches($"(?s)data-likes=\"1\".*{Filled}", await own.Content.ReadAsStringAsync());
        Assert.True(own.Headers.CacheControl!.NoStore);
        Assert.Equal(shared, await other.GetStringAsync(path));

        // With a copy of the hearts, the visitor shares the page until the next change.
        await visitor.GetStringAsync("/hearts");
        Assert.Equal(shared, await visitor.GetStringAsync(path));
        using var again = await visitor.PostAsync($"{path}/like", null);
        Assert.Contains(Filled, await visitor.GetStringAsync(path), StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_replica_serves_a_response_that_is_two_seconds_old_and_the_old_list_is_never_stale()
    {
        var id = await main.AddProductAsync();
        var title = $"{Guid.NewGuid():N}";
        await using var first = Start();
        await using var second = Start();
        using var http = first.NewClient();
        var addresses = (
            from app in new[] { first, second }
            from path in new[] { $"/products/{id}", $"/storefront/v1/products/{id}" }
            select new Uri(app.ClientOptions.BaseAddress, path)
        ).ToList();
        await Task.WhenAll(addresses.Select(address => StoreAsync(http, address.AbsoluteUri)));

        await main.WithDatabaseAsync(db => db.Database.ExecuteSqlAsync($"UPDATE product SET title = {title}, likes = 777 WHERE id = {id}"));
        var sinceChange = System.Diagnostics.Stopwatch.StartNew();

        Assert.Contains(title, await http.GetStringAsync("/flask/api/products"), StringComparison.Ordinal);
        foreach (var address in addresses)
            await Eventually.IsTrueAsync(() => ShowsChangeAsync(address), $"{address} shows the change");

        // The time counts until the request starts, so a slow machine can't fail the test.
        async Task<bool> ShowsChangeAsync(Uri address)
        {
            var isDue = sinceChange.Elapsed > TimeSpan.FromSeconds(2);
            var text = await http.GetStringAsync(address);
            var isCurrent = text.Contains(title, StringComparison.Ordinal) && text.Contains("777", StringComparison.Ordinal);
            Assert.True(isCurrent || !isDue, $"{address} is stale.");
            return isCurrent;
        }
    }

    [Fact]
    public async Task A_cached_response_has_the_headers_and_the_content_of_a_new_one()
    {
        await main.AddProductAsync();
        await using var app = StartWithoutExpiry();
        using var http = app.NewClient();
        foreach (var path in new[] { "/", "/storefront/v1/products" })
        {
            using var fresh = await GetAsync(http, path, ("Accept-Encoding", "br"));
            await StoreAsync(http, path, ("Accept-Encoding", "br"));
            using var cached = await GetAsync(http, $"{path}?utm_source=mail", ("Accept-Encoding", "gzip, br"));
            using var foreign = await GetAsync(http, path, ("Accept-Encoding", "br"), ("Origin", "https://site.example"));
            using var knownCached = await GetAsync(http, path, ("Accept-Encoding", "br"), ("If-None-Match", $"{fresh.Headers.ETag}"));
            using var knownFresh = await GetAsync(http, path, ("If-None-Match", $"{fresh.Headers.ETag}"));
            await StoreAsync(http, path);
            using var unknown = await GetAsync(http, path, ("If-None-Match", "\"other\""));

            Assert.All([cached, foreign, unknown], response => Assert.NotNull(response.Headers.Age));
            Assert.Equal(DescribeHeaders(fresh), DescribeHeaders(cached));
            Assert.Equal("public, max-age=0, s-maxage=1", $"{cached.Headers.CacheControl}");
            Assert.Equal(["*"], foreign.Headers.GetValues("Access-Control-Allow-Origin"));
            Assert.All([knownCached, knownFresh], response => Assert.Equal(HttpStatusCode.NotModified, response.StatusCode));
            using var unpacked = new StreamReader(new BrotliStream(await cached.Content.ReadAsStreamAsync(), CompressionMode.Decompress));
            Assert.Equal(await unknown.Content.ReadAsStringAsync(), await unpacked.ReadToEndAsync());
        }
    }

    [Fact]
    public async Task Languages_hosts_and_arguments_have_their_own_entries_and_errors_have_none()
    {
        await using var app = StartWithoutExpiry();
        using var http = app.NewClient();
        string[] paths =
        [
            "/",
            "/?q=a",
            "/?q=A",
            "/?q=%1E",
            "/?q=%1F",
            "/?category=a",
            "/?sort=likes",
            "/?page=2",
            "/products/0",
            "/products/0",
            .. from query in new[] { "", "search=a", "category=a", "sort=likes", "limit=1", "after=a" }
            select $"/storefront/v1/products?{query}",
        ];

        foreach (var path in paths)
            Assert.False(await StoreAsync(http, path), path);
        foreach (var header in new[] { ("Accept-Language", "de"), ("Accept-Language", "de-CH"), ("Host", "other.example") })
            Assert.False(await StoreAsync(http, "/", header), header.Item2);
        Assert.True(await IsCachedAsync(http, "/", ("Accept-Language", "de,fr;q=0.5")));
    }

    [Fact]
    public async Task Arguments_that_select_the_same_list_share_an_entry_and_refused_ones_do_not_find_it()
    {
        await using var app = StartWithoutExpiry();
        using var http = app.NewClient();
        await StoreAsync(http, "/");
        await StoreAsync(http, "/?q=a&sort=price&page=2");
        string[] same = ["sort=invented", "sort=featured", "page=1", "page=-5", "q=&category=", "q=+", "page=002&sort=price&sort=x&q=+a"];

        foreach (var query in same)
            Assert.True(await IsCachedAsync(http, $"/?{query}"), query);
        using var tooLong = await http.GetAsync($"/?q=a{new string('+', SearchText.MaxLength)}&sort=price&page=2");
        Assert.Equal(HttpStatusCode.RequestUriTooLong, tooLong.StatusCode);
    }

    [Fact]
    public async Task The_cache_keeps_neither_more_than_its_size_nor_long_addresses()
    {
        var path = $"/products/{await main.AddProductAsync(details: new() { Description = new string('<', 5000), Price = 1 })}";
        await using var app = StartWithoutExpiry();
        using var http = app.NewClient();
        var longSearch = $"/?q={new string('a', 600)}";
        await StoreAsync(http, longSearch);
        Assert.False(await IsCachedAsync(http, longSearch));

        var fitting = 1024 * 1024 / (await http.GetByteArrayAsync(path)).Length;
        var hosts = Enumerable.Range(0, 3 * fitting).Select(number => ("Host", $"{number}.example")).ToList();
        foreach (var host in hosts)
            await StoreAsync(http, path, host);
        var kept = await Task.WhenAll(hosts.Select(host => IsCachedAsync(http, path, host)));

        Assert.InRange(kept.Count(isKept => isKept), 0, fitting);
    }

    [Fact]
    public async Task A_page_is_stored_when_it_is_requested_again()
    {
        var path = $"/products/{await main.AddProductAsync()}";
        await using var app = StartWithoutExpiry();
        using var http = app.NewClient();

        bool[] areCached = [await IsCachedAsync(http, path), await IsCachedAsync(http, path), await IsCachedAsync(http, path)];

        Assert.Equal([false, false, true], areCached);
    }

    [Fact]
    public async Task The_body_of_a_GET_request_does_not_reach_the_shared_page()
    {
        await using var app = StartWithoutExpiry();
        using var http = app.NewClient();
        using var request = new HttpRequestMessage(HttpMethod.Get, "/") { Content = new FormUrlEncodedContent([new("q", "planted")]) };
        await http.GetStringAsync("/");

        using var response = await http.SendAsync(request);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.DoesNotContain("planted", await http.GetStringAsync("/"), StringComparison.Ordinal);
    }

    private MainApp Start() => main.Start(main.Admin, ("PageCache:Megabytes", "1"));

    private MainApp StartWithoutExpiry()
    {
        var app = Start();
        app.Services.GetRequiredService<IOptions<OutputCacheOptions>>().Value.DefaultExpirationTimeSpan = TimeSpan.FromHours(1);
        return app;
    }

    private static IEnumerable<string> DescribeHeaders(HttpResponseMessage response) =>
        response
            .Headers.Where(header => header.Key is not ("Age" or "Date" or "Transfer-Encoding"))
            .Select(header => $"{header.Key}: {string.Join(',', header.Value)}")
            .Order();

    /// <summary>Requests a page twice, so that the cache stores it. Returns whether it was stored already.</summary>
    private static async Task<bool> StoreAsync(HttpClient http, string path, params (string, string)[] headers)
    {
        var wasStored = await IsCachedAsync(http, path, headers);
        await IsCachedAsync(http, path, headers);
        return wasStored;
    }

    private static async Task<bool> IsCachedAsync(HttpClient http, string path, params (string, string)[] headers)
    {
        using var response = await GetAsync(http, path, headers);
        return response.Headers.Age is not null;
    }

    private static async Task<HttpResponseMessage> GetAsync(HttpClient http, string path, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        foreach (var (name, value) in headers)
            request.Headers.Add(name, value);
        return await http.SendAsync(request);
    }
}
