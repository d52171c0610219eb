using Admin.Data.Shop;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Shop;

[Trait("Category", "BothServers")]
public sealed class ShopChangedTests : IAsyncLifetime
{
    private Scenario _scenario = null!;

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        await _scenario.StartMainWorkerAsync();
        await _scenario.WaitForQueueAsync("main.dead");
    }

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public async Task An_older_identity_does_not_replace_a_newer_one()
    {
        await using var main = _scenario.OpenMain();
        foreach (var (index, version) in ((int[])[1, 3, 2]).Index())
        {
            await SendAsync($$"""{"name":"Shop {{version}}","currency":"EUR","unknown":1}""", version);
            await Eventually.GetAsync(
                () => main.Database.SqlQuery<int>($"SELECT COUNT(*) AS Value FROM inbox").SingleAsync(),
                applied => applied > index
            );
        }

        Assert.Equal("Shop 3", (await StoredShop.ReadAsync(main, default)).Identity.Name);
    }

    [Fact]
    public async Task A_sender_that_does_not_know_the_note_on_prices_keeps_it_and_null_removes_it()
    {
        await using var main = _scenario.OpenMain();
        (string Member, string? Note)[] steps = [(""","priceNote":"net" """, "net"), ("", "net"), (""","priceNote":null""", null)];
        foreach (var (index, (member, note)) in steps.Index())
        {
            await SendAsync($$"""{"name":"a","currency":"EUR"{{member}}}""", index + 1);

            var shop = await Eventually.GetAsync(() => StoredShop.ReadAsync(main, default), stored => stored.Version > index);
            Assert.Equal(note, shop.Identity.PriceNote);
        }
    }

    [Fact]
    public async Task Settings_survive_an_event_with_fewer_members_that_overtakes_them_and_those_of_a_later_version_stay()
    {
        await using var main = _scenario.OpenMain();
        const string later = """{"later":1}""";
        await StoredShop.LockAsync(main, default);
        await main.Database.ExecuteSqlAsync($"UPDATE shop SET settings = {later}");

        await SendAsync("""{"name":"a","currency":"EUR","sampleLikes":[]}""", 2);
        await SendAsync("""{"name":"a","currency":"EUR","language":"de"}""", 2);

        await Eventually.GetAsync(
            () => main.Database.SqlQuery<string>($"SELECT settings AS Value FROM shop").SingleAsync(),
            settings => settings == """{"later":1,"language":"de"}"""
        );
    }

    [Fact]
    public async Task Twenty_pages_reach_Main_with_their_order_and_their_place_in_the_footer()
    {
        await _scenario.StartAdminApiAsync();
        await using var admin = _scenario.OpenAdmin();
        await using var main = _scenario.OpenMain();
        var store = new PageStore(admin, TimeProvider.System);
        foreach (var number in Enumerable.Range(1, 20))
            await store.SaveAsync(null, 0, new($"{number}", "Title", "Text"), _ => { }, default);
        await store.SaveAsync(7, 7, null, _ => { }, default);

        await store.SaveAsync(null, 0, new("agb", "AGB", "Text") { IsFooterOnly = true }, _ => { }, default);

        await Eventually.GetAsync(
            async () => await StoredPage.ListAsync(main, (await StoredShop.ReadAsync(main, default)).Identity, default),
            pages => pages is { Count: 20 } and [{ Slug: "1", IsFooterOnly: false }, .., { Slug: "agb", IsFooterOnly: true }]
        );
        Assert.Equal(PageOutcome.Full, await store.RestoreAsync((await admin.DeletedPages.SingleAsync()).Id, _ => { }, default));
    }

    [Fact]
    public async Task An_identity_that_pages_cannot_show_becomes_a_dead_letter()
    {
        string[] bodies =
        [
            """{"currency":"EUR"}""",
            """{"name":null,"currency":"EUR"}""",
            """{"name":"a","currency":"euro"}""",
            """{"name":"a","currency":"EUR","accent":"red;}"}""",
            """{"name":"a","currency":"EUR","logo":{"picture":"a","width":1,"height":0}}""",
            """{"name":"a","currency":"EUR","priceNote":""}""",
            """{"name":"a","currency":"EUR","language":"German"}""",
            """{"name":"a","currency":"EUR","categoryOrder":[null]}""",
            """{"name":"a","currency":"EUR","pageOrder":null}""",
            """{"name":"a","currency":"EUR","sampleLikes":[{"id":1,"likes":1001}]}""",
            """{"name":"a","currency":"EUR","footerLinks":[null]}""",
            """{"name":"a","currency":"EUR","footerLinks":[{"text":"a","address":"javascript:0"}]}""",
        ];
        foreach (var body in bodies)
            await SendAsync(body, 1);

        await _scenario.WaitForMessageCountAsync("main.dead", bodies.Length);
        await using var main = _scenario.OpenMain();
        Assert.Equal(0, (await StoredShop.ReadAsync(main, default)).Version);
    }

    private async Task SendAsync(string body, long version)
    {
        await using var channel = await _scenario.OpenChannelAsync();
        await channel.SendAsync("main.shop", "shop_changed", body, $"{Guid.NewGuid()}", new() { ["x-version"] = version });
    }
}
