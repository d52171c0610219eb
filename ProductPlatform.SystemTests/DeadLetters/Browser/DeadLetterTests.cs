using Admin.Data;
using Microsoft.EntityFrameworkCore;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.DeadLetters.Browser;

public sealed class DeadLetterTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    [Fact]
    public async Task A_dead_letter_is_shown_replayed_and_recorded_in_the_audit_log()
    {
        var id = await dashboard.AddDeadLetterAsync("""{"id":"not a number"}""");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/deadletters?queue=main");
        await tab.AssertAccessibleAsync();
        await tab
            .Page.GetByRole(Microsoft.Playwright.AriaRole.Row)
            .Filter(new() { HasText = id })
            .GetByRole(Microsoft.Playwright.AriaRole.Link)
            .First.ClickAsync();
        await Expect(tab.Page.Locator(".payload")).ToContainTextAsync("not a number");
        await Expect(tab.Page.Locator("main")).ToContainTextAsync("because of a test");
        await tab.AssertAccessibleAsync();
        await tab.Button("Replay").ClickAsync();

        await Expect(tab.Page.Locator("main")).ToContainTextAsync("0 worked");
        await Expect(tab.Page.Locator("main")).ToContainTextAsync(id);
        await tab.AssertAccessibleAsync();
        Assert.Equal(1, await AuditedAsync(id));
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_dead_letter_is_discarded_after_confirmation()
    {
        var id = await dashboard.AddDeadLetterAsync("no json");
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = false });
        await tab.GoAsync("/admin/deadletters?queue=main");
        await tab.Link($"Discard {id}").ClickAsync();
        await tab.Button("Discard this message").ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync("One message was discarded.");
        await Expect(tab.Page.Locator("main")).Not.ToContainTextAsync(id);
        Assert.Equal(1, await AuditedAsync(id));
    }

    [Fact]
    public async Task The_menu_links_to_the_queue_with_dead_letters_and_each_queue_shows_its_number()
    {
        var id = await dashboard.AddDeadLetterAsync("no json");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/deadletters");

        await Expect(tab.Page.Locator("main")).ToContainTextAsync(id);
        var total = (await tab.Page.Locator(".total").TextContentAsync())!.Split(' ')[0];
        await Expect(tab.Page.Locator(".segments a")).ToHaveTextAsync(["To the dashboard (0)", $"To the shop ({total})"]);
        await Expect(tab.Page.Locator(".segments [aria-current]")).ToHaveTextAsync($"To the shop ({total})");
        await tab.AssertAccessibleAsync();
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Selecting_the_page_counts_each_dead_letter_once()
    {
        var word = BrowserFixture.Word();
        await dashboard.AddDeadLetterAsync("one", word);
        await dashboard.AddDeadLetterAsync("two", word);
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/deadletters?queue=main&q={word}");
        await Expect(tab.Page.Locator("[data-selected]")).ToBeHiddenAsync();
        await tab.Page.CheckAsync("[data-select-page]");

        await Expect(tab.Page.Locator("[data-selected]")).ToHaveTextAsync("2 selected");
        await Expect(tab.Page.Locator("[data-select-page]")).ToBeCheckedAsync();
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Selected_dead_letters_are_discarded_after_confirmation()
    {
        var word = BrowserFixture.Word();
        var ids = new[]
        {
            await dashboard.AddDeadLetterAsync("one", word),
            await dashboard.AddDeadLetterAsync("two", word),
            await dashboard.AddDeadLetterAsync("three", word),
        };
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = false });
        await tab.GoAsync($"/admin/deadletters?queue=main&q={word}");
        await tab.Page.GetByLabel($"Select {ids[0]}").CheckAsync();
        await tab.Page.GetByLabel($"Select {ids[2]}").CheckAsync();
        await tab.Button("Discard selected…").ClickAsync();
        await Expect(tab.Page.Locator("h1")).ToHaveTextAsync("Discard 2 messages?");
        await tab.Button("Yes, discard all 2").ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync("2 messages were discarded.");
        await tab.GoAsync($"/admin/deadletters?queue=main&q={word}");
        await Expect(tab.Page.Locator("main")).ToContainTextAsync(ids[1]);
        await Expect(tab.Page.Locator("main")).Not.ToContainTextAsync(ids[0]);
    }

    [Fact]
    public async Task A_user_with_only_the_view_permission_sees_no_actions()
    {
        var id = await dashboard.AddDeadLetterAsync("no json");
        await using var tab = await dashboard.OpenAsync(new TabOptions { Person = "vera|deadletters.view" });
        await tab.GoAsync("/admin/deadletters?queue=main");

        await Expect(tab.Page.Locator("main")).ToContainTextAsync(id);
        await Expect(tab.Page.Locator("main .list button, main .list input")).ToHaveCountAsync(0);
    }

    private Task<int> AuditedAsync(string id) =>
        dashboard.WithAsync<AdminDbContext, int>(db => db.AuditLog.CountAsync(entry => entry.Subject.Contains(id)));
}
