using Admin.Data;
using Admin.Data.Shop;
using Microsoft.EntityFrameworkCore;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Shop.Browser;

/// <summary>Tests the text pages and the first steps. It has its own database, because a shop has a limited number of pages.</summary>
public sealed class PageEditingTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>, IAsyncLifetime
{
    public Task InitializeAsync() => dashboard.WithAsync((AdminDbContext db) => db.Pages.ExecuteDeleteAsync());

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_page_is_previewed_saved_and_deleted()
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = 390 });
        await tab.GoAsync("/admin");
        await tab.Link("Add a page, such as a legal notice").ClickAsync();
        await tab.Link("Start a privacy page").ClickAsync();
        await tab.Page.FillAsync("#id_title", "Größe & Café");
        await tab.Button("Preview").ClickAsync();
        await Expect(tab.Page.Locator(".page-text li").First).ToContainTextAsync("visitor-shop");
        await tab.AssertAccessibleAsync();
        await tab.AssertFitsAsync();
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Page.Locator(".attention li")).ToHaveCountAsync(3);
        await tab.Button("Publish anyway").ClickAsync();
        await Expect(tab.Page.Locator("td.long")).ToHaveTextAsync("Größe & Café Only in the footer /pages/grosse-cafe");
        await tab.GoAsync("/admin");
        await Expect(tab.Page.Locator(".next-steps .done + a")).ToHaveTextAsync(["Add a page, such as a legal notice"]);
        await tab.Button("Hide these steps").ClickAsync();
        await Expect(tab.Page.Locator(".next-steps")).ToHaveCountAsync(0);

        await tab.GoAsync("/admin/pages/edit?id=1");
        await tab.Button("Delete").ClickAsync();
        await Expect(tab.Page.Locator(".empty strong")).ToHaveTextAsync("No pages yet");
        await tab.GoAsync("/admin/changes");
        await Expect(tab.Page.Locator("tbody")).ToContainTextAsync("page Größe & Café deleted");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_refused_page_keeps_its_text()
    {
        foreach (var slug in "abcdefghijklmnopqrst")
            await SaveAsync(null, 0, new($"{slug}", "Title", "Text"));
        Assert.Equal(PageOutcome.Full, await SaveAsync(null, 0, new("u", "Title", "Text")));
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = false });
        await tab.GoAsync("/admin/pages/edit?id=1");
        await SaveAsync(1, 1, new("a", "Title", "Theirs"));

        await tab.Page.FillAsync("#id_text", "Mine");
        await tab.Page.FillAsync("#id_slug", "b");
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("Save again");
        await Expect(tab.Page.Locator(".page-text")).ToHaveTextAsync(["Mine", "Theirs"]);
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Page.Locator(".errors")).ToContainTextAsync("Another page has this address");
        await tab.Page.FillAsync("#id_slug", "a");
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Message).ToContainTextAsync("The page was saved");
        Assert.Equal("Mine", (await dashboard.WithAsync((AdminDbContext db) => db.Pages.SingleAsync(page => page.Id == 1))).Text);
    }

    [Fact]
    public async Task The_menu_has_failed_messages_only_while_there_are_some()
    {
        await using var tab = await dashboard.OpenAsync();
        Task WaitForEntriesAsync(int count) =>
            TestEnvironment.Eventually.IsTrueAsync(
                async () =>
                {
                    await tab.GoAsync("/admin");
                    return await tab.Link("Failed messages").CountAsync() == count;
                },
                $"the menu has {count} entries for failed messages"
            );

        await WaitForEntriesAsync(0);
        await dashboard.AddDeadLetterAsync("a");
        await WaitForEntriesAsync(1);
    }

    private Task<PageOutcome> SaveAsync(int? id, long version, ProductPlatform.Catalogue.TextPage page) =>
        dashboard.WithAsync((PageStore store) => store.SaveAsync(id, version, page, _ => { }, default));
}
