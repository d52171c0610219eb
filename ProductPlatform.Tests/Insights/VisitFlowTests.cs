using System.Text.RegularExpressions;
using Admin.Data.Shop;
using Dapper;
using Main.Api.Visits;
using Main.Data.Visits;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using MySqlConnector;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Insights;

/// <summary>Follows reports from <c>POST /visits</c> to Admin's API.</summary>
public sealed class VisitFlowTests(VersionedApiFixture apis) : IClassFixture<VersionedApiFixture>, IAsyncLifetime
{
    private static readonly (string, string) Quick = ("Visits:Interval", "00:00:00.1");

    /// <summary>Such a process stores its sums only when it stops.</summary>
    private static readonly (string, string) Slow = ("Visits:Interval", "00:10:00");

    public Task InitializeAsync() => SetCountingAsync(true);

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task The_reports_of_all_replicas_reach_Admin_without_those_that_must_not_count()
    {
        var (mug, hidden) = (await AddAsync(), await apis.CreateAsync(new { title = "Hidden", visible = false }));
        await using var running = Start(Quick);
        await using var stopping = Start(Slow);
        using var first = running.NewClient();
        using var second = stopping.NewClient();

        foreach (var ignored in (string[])[View(hidden), View(int.MaxValue), """{"search":"ann@example.org","found":false}"""])
            await ReportAsync(first, ignored);
        await ReportAsync(first, View(mug), ("User-Agent", "Mozilla/5.0 (compatible; Googlebot/2.1)"));
        await ReportAsync(first, View(mug), ("Sec-Purpose", "prefetch;prerender"));
        await ReportAsync(first, View(mug), ("User-Agent", "Mozilla/5.0 (Linux; Android 10; CUBOT X30)"));
        await ReportAsync(first, """{"search":" Café 🏺","found":false}""");
        await ReportAsync(second, View(mug));
        await ReportAsync(second, $$"""{"click":{{mug}}}""");
        await ReportAsync(second, """{"found":false,"search":"CAFÉ  🏺","similar":true}""");
        await ReportAsync(second, """{"search":"cafe 🫖","found":true}""");
        await apis.Shop.ExpectAsync(204, "PUT", $"/storefront/v1/shoppers/ann/likes/{mug}");
        await stopping.DisposeAsync();

        await WaitForAsync("products", $$"""{"productId":{{mug}},"views":2,"clicks":1,"likes":1}""");
        await WaitForAsync(
            "searches",
            """[{"text":"café 🏺","searches":2,"found":false,"similar":1},{"text":"cafe 🫖","searches":1,"found":true}]"""
        );
        await using var admin = apis.Scenario.OpenAdmin();
        Assert.False(await admin.ProductVisits.AnyAsync(row => row.ProductId == hidden || row.ProductId == int.MaxValue));
    }

    [Fact]
    public async Task Arrivals_reach_Admin_as_host_names_with_their_campaigns()
    {
        await using var shop = Start(Slow);
        using var http = shop.NewClient();
        string[] sources = ["WWW.Instagram.com", "https://instagram.com/p/ann", "instagram.com", "192.0.2.1", "a.example"];
        foreach (var source in sources)
            await ReportAsync(http, $$"""{"arrival":"{{source}}"}""");
        foreach (var campaign in (string[])["Market", " MARKET", "ann@example.org", "+49 171 2345678"])
            await ReportAsync(http, $$"""{"arrival":"","campaign":"{{campaign}}"}""");
        await ReportAsync(http, """{"arrival":"","campaign":"IG"}""");
        await ReportAsync(http, """{"arrival":"instagram.com","campaign":"fb"}""");
        await ReportAsync(http, """{"arrival":"a.example"}""", ("User-Agent", "Mozilla/5.0 (compatible; Googlebot/2.1)"));
        await shop.DisposeAsync();

        await WaitForAsync(
            "sources",
            """[{"source":"instagram.com","arrivals":5},{"source":"","arrivals":4},{"source":"a.example","arrivals":1}]"""
        );
        await WaitForAsync("campaigns", """[{"campaign":"market","arrivals":2}]""");
    }

    [Fact]
    public async Task Another_body_or_site_is_refused()
    {
        string[] bodies =
        [
            "",
            "[]",
            "{}",
            "1",
            "{\"view\":1",
            """{"view":"1"}""",
            """{"view":0}""",
            """{"view":1.5}""",
            """{"view":1,"click":1}""",
            """{"view":1,"view":2}""",
            """{"search":"a"}""",
            """{"arrival":null}""",
            """{"arrival":1}""",
            """{"arrival":"","campaign":1}""",
            """{"search":null,"found":true}""",
            """{"search":"a","found":1}""",
            """{"search":"\ud800","found":true}""",
            $$"""{"search":"{{new string('a', 9000)}}","found":true}""",
        ];
        foreach (var body in bodies)
            await apis.Shop.ExpectAsync(400, "POST", "/visits", body);

        await apis.Shop.ExpectAsync(403, "POST", "/visits", View(1), ("Sec-Fetch-Site", "cross-site"));
        await apis.Shop.ExpectAsync(403, "POST", "/visits", View(1), ("Origin", "https://other.example"));
        await apis.Shop.ExpectAsync(405, "GET", "/visits");
    }

    [Fact]
    public async Task Nothing_counts_while_the_switch_is_off_and_one_address_only_up_to_its_limit()
    {
        var mug = await AddAsync();
        await SetCountingAsync(false);
        await using var shop = Start(Slow, ("Visits:SamePerHour", "3"));
        using var http = shop.NewClient();
        await ReportAsync(http, $$"""{"click":{{mug}}}""");
        Assert.DoesNotContain("visits.js", await http.GetStringAsync($"/products/{mug}"), StringComparison.Ordinal);

        await SetCountingAsync(true);
        for (var view = 0; view < 10; view++)
            await ReportAsync(http, View(mug));
        await shop.DisposeAsync();

        await WaitForAsync("products", $$"""{"productId":{{mug}},"views":3,"clicks":0,"likes":0}""");
    }

    [Fact]
    public async Task Sums_that_wait_when_the_switch_is_turned_off_become_no_event()
    {
        var day = new DateOnly(2026, 12, 26);
        var waiting = new VisitSums { Visits = [new(day, [], [new("mug", true, 1)])], Arrivals = [new(day, [new("", 1)])] };
        await using var main = apis.Scenario.OpenMain();
        Assert.Equal(2, (await VisitOutbox.CreateEventsAsync(main, waiting, DateTime.UtcNow)).Count);

        await SetCountingAsync(false);

        Assert.Empty(await VisitOutbox.CreateEventsAsync(main, waiting, DateTime.UtcNow));
    }

    [Fact]
    public async Task Sums_wait_in_memory_while_the_outbox_cannot_be_written()
    {
        var mug = await AddAsync();
        await using var shop = Start(Quick);
        using var http = shop.NewClient();
        await using var connection = new MySqlConnection(apis.Scenario.MainDatabase);
        await connection.ExecuteAsync("CREATE TABLE refusals (id INT) ENGINE = MyISAM");
        await connection.ExecuteAsync(
            "CREATE TRIGGER refuse BEFORE INSERT ON outbox FOR EACH ROW BEGIN INSERT INTO refusals VALUES (1); SIGNAL SQLSTATE '45000'; END"
        );

        await ReportAsync(http, View(mug));
        await Eventually.IsTrueAsync(() => connection.ExecuteScalarAsync<bool>("SELECT COUNT(*) > 1 FROM refusals"), "two attempts fail");
        await ReportAsync(http, View(mug));
        await connection.ExecuteAsync("DROP TRIGGER refuse");

        await WaitForAsync("products", $$"""{"productId":{{mug}},"views":2,"clicks":0,"likes":0}""");
        Assert.True(shop.Services.GetRequiredService<VisitTally>().Take().IsEmpty);
    }

    [Fact]
    public async Task An_event_that_is_stored_again_after_a_lost_answer_counts_once()
    {
        var mug = await AddAsync();
        var day = ShopCalendar.Utc.GetToday(TimeProvider.System);
        await using var main = apis.Scenario.OpenMain();
        var repeated = await CreateAsync(new(mug, Views: 5, Clicks: 0));

        await VisitOutbox.StoreAsync(main, repeated);
        await VisitOutbox.StoreAsync(main, repeated);
        await WaitForAsync("products", $$"""{"productId":{{mug}},"views":5,"clicks":0,"likes":0}""");
        await VisitOutbox.StoreAsync(main, repeated);
        await VisitOutbox.StoreAsync(main, await CreateAsync(new(mug, Views: 0, Clicks: 1)));

        await WaitForAsync("products", $$"""{"productId":{{mug}},"views":5,"clicks":1,"likes":0}""");

        Task<List<OutboxMessage>> CreateAsync(CountedProduct sum) =>
            VisitOutbox.CreateEventsAsync(main, new() { Visits = [new(day, [sum], [])] }, DateTime.UtcNow);
    }

    private static string View(int product) => $$"""{"view":{{product}}}""";

    private static async Task ReportAsync(HttpClient shop, string body, params (string, string)[] headers)
    {
        using var response = await Answer.SendAsync(shop, "POST", "/visits", body, headers: headers);
        Assert.Equal(204, (int)response.StatusCode);
        Assert.False(response.Headers.Contains("Set-Cookie"));
    }

    private MainApp Start(params (string, string)[] settings) =>
        MainApp.Start(apis.Scenario.MainDatabase, apis.Scenario.Broker, apis.Admin.BaseAddress!, settings);

    private async Task<int> AddAsync()
    {
        var id = await apis.CreateAsync(new { title = "Mug" });
        await apis.WaitForShopAsync();
        return id;
    }

    private async Task WaitForAsync(string list, string expected) =>
        Assert.Contains(
            expected,
            await Eventually.GetAsync(
                async () => Regex.Unescape(await apis.Admin.GetStringAsync($"/api/v2/insights/{list}")),
                json => json.Contains(expected, StringComparison.Ordinal)
            ),
            StringComparison.Ordinal
        );

    private async Task SetCountingAsync(bool counts)
    {
        await using var scope = apis.AdminApp.Services.CreateAsyncScope();
        await using var admin = apis.Scenario.OpenAdmin();
        var version = (await StoredShop.ReadAsync(admin, default)).Version;
        var store = scope.ServiceProvider.GetRequiredService<ShopStore>();
        Assert.True(await store.TrySaveAsync(ShopIdentity.Default with { CountsVisits = counts }, version, _ => { }, default));
        await using var main = apis.Scenario.OpenMain();
        await Eventually.IsTrueAsync(async () => (await StoredShop.ReadAsync(main, default)).Version > version, "Main has the setting");
    }
}
