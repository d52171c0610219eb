using Admin.Data.Shop;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Dashboard;

/// <summary>Tests what remains of overwritten settings and text pages. Each test has an empty shop.</summary>
[Trait("Category", "BothServers")]
public sealed class SettingHistoryTests : IAsyncLifetime
{
    private const string Edit = "/admin/pages/edit?id=1";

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
    public async Task Changes_names_the_old_and_the_new_value_of_each_changed_setting()
    {
        await PostAsync("/admin/shop/contact", ("address", "ann@ton.example"));
        await PostAsync("/admin/shop", ("defaultLink", "ann@ton.example"), ("name", "ProductPlatform"));
        await PostAsync(
            "/admin/shop",
            ("defaultLink", "eve@other.example"),
            ("countsVisits", "true"),
            ("links[0].text", "<b>Blog"),
            ("links[0].address", "ton.example/blog")
        );
        await PostAsync("/admin/front", ("announcement", "Closed {0}"));
        await PostAsync("/admin/front", ("announcement", ""));

        Assert.Equal(
            [
                "Announcement: Closed {0} → not set",
                "Announcement: not set → Closed {0}",
                "Footer links: not set → <b>Blog (https://ton.example/blog)",
                "Count views, clicks and searches: turned off → turned on",
                "Default link: mailto:ann@ton.example → mailto:eve@other.example",
                "Default link: not set → mailto:ann@ton.example",
            ],
            await ListChangesAsync()
        );
        _owner.Http.DefaultRequestHeaders.Add("Accept-Language", "de");
        Assert.Equal("Ankündigung: Closed {0} → nicht festgelegt", (await ListChangesAsync())[0]);
    }

    [Fact]
    public async Task Saving_the_form_of_the_settings_names_only_what_the_owner_has_changed()
    {
        var form = await PageForm.OpenAsync(_owner, "/admin/shop");

        Assert.Equal(302, (await form.SendAsync(_owner)).Status);
        await (await PageForm.OpenAsync(_owner, "/admin/shop")).With(("tileShape", "portrait")).SendAsync(_owner);

        Assert.Equal(["Shape of pictures in lists: Square → Portrait"], await ListChangesAsync());
    }

    [Fact]
    public async Task Undo_brings_back_an_overwritten_page_unless_it_has_changed_again()
    {
        await PostAsync("/admin/pages/edit", ("title", "Terms"), ("text", "Pay first"));
        var first = await SavePageAsync(("title", "Legal"), ("slug", ""), ("text", "Pay later"), ("footerOnly", "true"));
        var second = await SavePageAsync(("title", "Legal"), ("text", "Pay never"));
        Assert.Equal(
            "page Legal changed, Terms → Legal, /pages/terms → /pages/legal, now only in the footer",
            (await ListChangesAsync())[1]
        );

        var refused = await PageForm.FindUndo(first).FollowAsync(_owner);
        Assert.Contains("The page was changed again meanwhile, so nothing was undone.", PageForm.ReadTexts(refused, ".flash p"));
        Assert.Equal("Pay never", await ReadTextAsync());

        await PageForm.FindUndo(second).FollowAsync(_owner);
        Assert.Equal("Pay later", await ReadTextAsync());
    }

    [Fact]
    public async Task The_earlier_versions_follow_a_deleted_page_and_fill_its_form()
    {
        await PostAsync("/admin/pages/edit", ("title", "Terms"), ("text", "Pay first"));
        await SavePageAsync(("title", "Terms"), ("text", "Pay later"));
        await SavePageAsync(("then", "delete"));
        await PostAsync("/admin/pages/edit", ("title", "About"), ("text", "Clay"));
        Assert.Empty(await ListEarlierAsync(Edit));

        await PostAsync($"/admin/pages?handler=Restore&id={(await _dashboard.QueryAsync(db => db.DeletedPages.SingleAsync())).Id}");

        var earlier = await _owner.ReadAsync(Assert.Single(await ListEarlierAsync("/admin/pages/edit?id=2")));
        await PageForm.Find(earlier, "", ":has(textarea)")!.FollowAsync(_owner);
        Assert.Equal("Pay first", await ReadTextAsync(id: 2));
        Assert.Equal(2, (await ListEarlierAsync("/admin/pages/edit?id=2")).Length);
    }

    [Fact]
    public async Task A_page_keeps_its_latest_versions_and_none_for_a_save_without_a_change()
    {
        await PostAsync("/admin/pages/edit", ("title", "Terms"), ("text", "0"));

        foreach (var number in Enumerable.Range(1, EarlierPage.MaxCount + 1).Append(EarlierPage.MaxCount + 1))
            await SavePageAsync(("title", "Terms"), ("text", $"{number}"));

        Assert.Equal(
            Enumerable.Range(1, EarlierPage.MaxCount).Select(number => $"{number}"),
            await _dashboard.QueryAsync(db => db.EarlierPages.OrderBy(page => page.Id).Select(page => page.Text).ToListAsync())
        );
    }

    private async Task PostAsync(string path, params (string, string)[] fields) =>
        Assert.Equal(302, await _owner.PostStatusAsync(path, fields));

    private async Task<string> SavePageAsync(params (string, string)[] fields) =>
        await (await PageForm.OpenAsync(_owner, Edit, ":has(textarea)")).With(fields).FollowAsync(_owner);

    private async Task<string[]> ListChangesAsync() =>
        PageForm.ReadTexts(await _owner.ReadAsync("/admin/changes?kind=SettingsChanged"), "tbody td:last-child");

    private async Task<string[]> ListEarlierAsync(string path) =>
        [
            .. PageForm
                .Parse(await _owner.ReadAsync(path))
                .QuerySelectorAll("#earlier-title + ul a")
                .Select(link => link.GetAttribute("href")!),
        ];

    private Task<string?> ReadTextAsync(int id = 1) =>
        _dashboard.QueryAsync(db => db.Pages.Where(page => page.Id == id).Select(page => page.Text).SingleAsync());
}
