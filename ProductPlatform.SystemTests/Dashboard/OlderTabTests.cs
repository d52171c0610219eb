using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Dashboard;

/// <summary>Sends forms for settings, pages and accounts after another tab has saved. Each test has an empty shop.</summary>
[Trait("Category", "BothServers")]
public sealed class OlderTabTests : IAsyncLifetime
{
    private const string Settings = "/admin/shop";

    private readonly DashboardFixture _dashboard = new();
    private Visitor _owner = null!;

    public async Task InitializeAsync()
    {
        await _dashboard.InitializeAsync();
        _owner = await _dashboard.VisitAsSuperuserAsync();
    }

    public async Task DisposeAsync()
    {
        _owner.Dispose();
        await _dashboard.DisposeAsync();
    }

    [Fact]
    public async Task Confirming_a_tagline_keeps_the_other_changes()
    {
        var (older, newer) = await OpenTwiceAsync(Settings, "tagline");
        await newer.Type("tagline", "Clocks").Tick("singlePieces").Untick("showsName").Type("tileShape", "whole").SaveAsync();

        await older.Type("tagline", "Lamps").AssertRefusedAsync("Tagline", "Clocks");
        Assert.Equal(("Lamps", "Clocks", "true"), (older.Read("tagline"), older.Read("tagline-was"), older.Read("singlePieces")));
        await older.SaveAsync();

        Assert.True(await ReadShopAsync() is { Tagline: "Lamps", SinglePieces: true, HidesName: true, WholePhotos: true });
    }

    [Fact]
    public async Task A_new_logo_survives_an_older_tab()
    {
        var older = await OpenForm.OpenAsync(_owner, Settings, "tagline");
        using var upload = new MultipartFormDataContent
        {
            { new StringContent(await _owner.TokenAsync()), "__RequestVerificationToken" },
            { new ByteArrayContent(TestPictures.Png(60, 30, 1)), "file", "logo.png" },
        };
        using var answer = await _owner.Http.PostAsync(Settings, upload);

        await older.Type("tagline", "Lamps").SaveAsync();

        Assert.Equal(60, (await ReadShopAsync()).Logo?.Width);
    }

    [Fact]
    public async Task Footer_links_of_two_tabs_are_never_mixed()
    {
        await _owner.PostStatusAsync(Settings, ("links[0].text", "Blog"), ("links[0].address", "https://blog.example/"));
        var (older, newer) = await OpenTwiceAsync(Settings, "tagline");
        await newer.Type("links[0].address", "https://fair.example/").SaveAsync();

        await older.Type("links[0].text", "Diary").AssertRefusedAsync("Footer links", "Blog, https://fair.example/");
        await older.SaveAsync();

        Assert.Equal([new("Diary", "https://blog.example/")], (await ReadShopAsync()).FooterLinks);
    }

    [Theory]
    [InlineData("/admin/shop/region")]
    [InlineData("/admin/products/add")]
    public async Task A_proposed_region_is_saved_unchanged_but_replaces_an_answer_only_after_a_warning(string address)
    {
        _owner.Http.DefaultRequestHeaders.Add("Accept-Language", "en-IE");
        var (older, newer) = await OpenTwiceAsync(address, "country");
        await newer.Type("country", "MT").SaveAsync();

        await older.AssertRefusedAsync("Country", "Malta");
        await older.SaveAsync();

        Assert.True(await ReadShopAsync() is { Language: "en", Country: "IE", Currency: "EUR" });
    }

    [Fact]
    public async Task A_form_without_its_shown_values_needs_the_current_version()
    {
        var version = await _owner.FieldAsync(Settings, "version");

        Assert.Equal(302, await _owner.PostStatusAsync(Settings, ("version", version), ("name", "Oak")));
        Assert.Equal(200, await _owner.PostStatusAsync(Settings, ("version", version), ("tagline", "Lamps")));
    }

    [Fact]
    public async Task Of_simultaneous_forms_one_is_saved_for_each_field()
    {
        await _owner.PostStatusAsync(Settings, ("name", "Oak"));
        List<OpenForm> tabs = [];
        foreach (var name in (string[])["tagline", "priceNote", "linkText", "tagline", "priceNote", "linkText"])
            tabs.Add((await OpenForm.OpenAsync(_owner, Settings, name)).Type(name, $"Tab {tabs.Count}"));

        Task<bool[]> sending;
        await using (var held = await HeldLock.TakeAsync(_dashboard.Database, "SELECT id FROM shop FOR UPDATE"))
        {
            sending = Task.WhenAll(tabs.Select(tab => tab.SendAsync()));
            await held.WaitAtAsync("INSERT INTO shop", sending);
        }

        var saved = (await sending).Index().Where(answer => answer.Item).Select(answer => $"Tab {answer.Index}");
        var shop = await ReadShopAsync();
        Assert.Equal(saved, new[] { shop.Tagline!, shop.PriceNote!, shop.LinkText! }.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_new_title_keeps_the_newer_text_and_address()
    {
        var (older, newer) = await OpenPageTwiceAsync();
        await newer.Type("text", "Pay\nlater").Type("slug", "legal").Type("footerOnly", "true").SaveAsync();

        await older.Type("title", "Rules").SaveAsync();

        Assert.Equal([new("legal", "Rules", "Pay\nlater") { IsFooterOnly = true }], await ReadPagesAsync());
    }

    [Fact]
    public async Task A_preview_does_not_confirm_a_conflict()
    {
        var (older, newer) = await OpenPageTwiceAsync();
        await newer.Type("text", "Pay later").Type("title", "Rules").SaveAsync();

        await older.Type("text", "Pay never").Type("then", "preview").AssertRefusedAsync();
        await older.AssertRefusedAsync("“Text” was changed");
        await older.SaveAsync();

        Assert.Equal([new("terms", "Rules", "Pay never")], await ReadPagesAsync());
    }

    [Fact]
    public async Task A_changed_page_is_deleted_only_after_a_warning()
    {
        var (older, newer) = await OpenPageTwiceAsync();
        await newer.Type("text", "Pay later").SaveAsync();

        await older.Type("then", "delete").AssertRefusedAsync("wasn’t deleted");
        await older.Type("then", "delete").SaveAsync();

        Assert.Empty(await ReadPagesAsync());
    }

    [Fact]
    public async Task The_form_of_a_deleted_page_does_not_change_the_page_that_has_its_ID_now()
    {
        var (older, newer) = await OpenPageTwiceAsync();
        await newer.Type("then", "delete").SaveAsync();
        await _owner.PostStatusAsync("/admin/pages/edit", ("title", "About"), ("text", "Clay"));

        await older.Type("footerOnly", "true").AssertRefusedAsync("was deleted");
        await older.SaveAsync();

        Assert.Equal([new("about", "About", "Clay"), new("terms", "Terms", "Pay\nfirst") { IsFooterOnly = true }], await ReadPagesAsync());
    }

    [Fact]
    public async Task A_user_does_not_get_removed_rights_back()
    {
        var user = await _dashboard.AddUserAsync(added => added.IsSuperuser = true, "products.delete");
        var (older, newer) = await OpenTwiceAsync($"/admin/users/{user.Id}", "email");
        await newer.Untick("active").Untick("superuser").Untick("permission", "products.delete").Type("name", "Inés").SaveAsync();

        await older.Type("name", "Kai").Tick("permission", "users.view").AssertRefusedAsync("Name", "Inés");
        await older.SaveAsync();

        var saved = await _dashboard.ReadAsync(user.Id);
        Assert.Equal(("Kai", false, false), (saved.Name, saved.IsActive, saved.IsSuperuser));
        Assert.Equal("users.view", Assert.Single(saved.Permissions).Permission);
    }

    [Fact]
    public async Task A_chosen_role_warns_about_newer_rights_and_an_older_tab_keeps_it()
    {
        var user = await _dashboard.AddUserAsync(null, "products.delete");
        var role = await AddRoleAsync();
        var oldest = await OpenForm.OpenAsync(_owner, $"/admin/users/{user.Id}", "email");
        var (older, newer) = await OpenTwiceAsync($"/admin/users/{user.Id}", "email");
        await newer.Untick("staff").SaveAsync();

        await older.Type("role", $"{role}").AssertRefusedAsync("Staff", "now: no");
        await older.SaveAsync();
        await oldest.Type("name", "Kai").SaveAsync();

        var saved = await _dashboard.ReadAsync(user.Id);
        Assert.Equal(("Kai", role, 0), (saved.Name, Assert.Single(saved.Groups).Id, saved.Permissions.Count));
    }

    [Fact]
    public async Task A_role_does_not_get_a_removed_permission_back()
    {
        var id = await AddRoleAsync();
        var (older, newer) = await OpenTwiceAsync($"/admin/groups/{id}", "name");
        await newer.Untick("permission", "products.change").Type("name", "Guests").SaveAsync();

        await older.Tick("permission", "users.view").SaveAsync();

        var saved = await _dashboard.QueryAsync(db => db.Groups.Include(role => role.Permissions).SingleAsync(role => role.Id == id));
        Assert.Equal(("Guests", "users.view"), (saved.Name, Assert.Single(saved.Permissions).Permission));
    }

    [Fact]
    public async Task A_webhook_keeps_what_was_switched_off()
    {
        var added = await OpenForm.OpenAsync(_owner, "/admin/webhooks/add", "url");
        Assert.Null(added.Read("url-was"));
        await added.Type("url", "https://a.example/").Tick("redirects").SendAsync();
        var id = (await _dashboard.QueryAsync(db => db.Webhooks.SingleAsync())).Id;
        var (older, newer) = await OpenTwiceAsync($"/admin/webhooks/{id}", "url");
        await newer.Type("url", "https://b.example/").Untick("redirects").Untick("events", "product.deleted").SaveAsync();

        await older.Type("url", "https://c.example/").AssertRefusedAsync("Address of the receiver", "https://b.example/");
        await older.SaveAsync();

        var saved = await _dashboard.QueryAsync(db => db.Webhooks.SingleAsync());
        Assert.Equal(("https://c.example/", false, false), (saved.Url, saved.AcceptsRedirects, saved.Wants("product.deleted")));
    }

    [Fact]
    public async Task A_time_zone_keeps_the_newer_language()
    {
        var (older, newer) = await OpenTwiceAsync("/admin/account", "zone");
        await newer.Type("language", "de").Type("zone", "Europe/Vienna").SaveAsync();

        await older.Type("zone", "Asia/Tokyo").AssertRefusedAsync("Europe/Vienna");
        await older.SaveAsync();

        var saved = await OpenForm.OpenAsync(_owner, "/admin/account", "zone");
        Assert.Equal(("de", "Asia/Tokyo"), (saved.Read("language"), saved.Read("zone")));
    }

    private async Task<(OpenForm Older, OpenForm Newer)> OpenTwiceAsync(string address, string input) =>
        (await OpenForm.OpenAsync(_owner, address, input), await OpenForm.OpenAsync(_owner, address, input));

    private async Task<(OpenForm Older, OpenForm Newer)> OpenPageTwiceAsync()
    {
        await _owner.PostStatusAsync("/admin/pages/edit", ("title", "Terms"), ("text", "Pay\nfirst"));
        return await OpenTwiceAsync("/admin/pages/edit?id=1", "text");
    }

    private async Task<int> AddRoleAsync()
    {
        await _owner.PostStatusAsync("/admin/groups/add", ("name", "Packers"), ("permission", "products.change"));
        return (await _dashboard.QueryAsync(db => db.Groups.SingleAsync(role => role.Name == "Packers"))).Id;
    }

    private async Task<ShopIdentity> ReadShopAsync() => (await _dashboard.QueryAsync(db => StoredShop.ReadAsync(db, default))).Identity;

    private async Task<List<TextPage>> ReadPagesAsync()
    {
        var pages = await _dashboard.QueryAsync(db => db.Pages.Where(page => page.Slug != null).OrderBy(page => page.Id).ToListAsync());
        return pages.ConvertAll(page => page.Content!);
    }
}
