using System.Collections.Concurrent;
using Admin.Data;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Products.Browser;

public sealed class ProgressTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    private readonly string _word = BrowserFixture.Word();

    [Fact]
    public async Task A_long_change_shows_its_progress_until_the_shop_has_taken_it()
    {
        await using var tab = await dashboard.OpenAsync();
        var lockLast = await PreviewAsync(tab);

        await ConfirmSlowlyAsync(tab, lockLast);

        await Expect(tab.Message).ToContainTextAsync("250 products were changed.");
        var panel = tab.Page.Locator("[data-working]");
        await Expect(panel).ToContainTextAsync("Changes on their way to the shop: ");
        await tab.GoAsync("/admin/products/add");
        await Expect(panel).ToContainTextAsync("Changes on their way to the shop: ");
        await tab.AssertAccessibleAsync();

        await TakeEventsAsync();
        await Expect(panel).ToBeHiddenAsync();
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_user_who_leaves_a_long_change_gets_its_progress_and_its_result_on_the_next_page()
    {
        await using var tab = await dashboard.OpenAsync();
        var lockLast = await PreviewAsync(tab);
        var shown = await WatchPanelAsync(tab);
        var panel = tab.Page.Locator("[data-working]");

        await using (await HeldLock.TakeAsync(dashboard.Database, lockLast))
        {
            await tab.Button("Change 250 products").EvaluateAsync("button => { setTimeout(() => button.click()); }");
            await Eventually.IsTrueAsync(() => Task.FromResult(shown.Contains("Saving: 200 of 250 products")), "the page shows progress");
            await tab.GoAsync("/admin/help");
            await Expect(panel).ToContainTextAsync("Saving: 200 of 250 products");
        }

        await Expect(panel).ToContainTextAsync("Your last change is finished.");
        await tab.AssertAccessibleAsync();
        await panel.GetByText("Show the result").ClickAsync();

        await Expect(tab.Message).ToContainTextAsync("250 products were changed.");
        await Expect(tab.Button("Undo")).ToBeVisibleAsync();
        await Expect(panel).ToContainTextAsync("Changes on their way to the shop: ");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_delivery_that_stands_still_becomes_a_warning()
    {
        await using var tab = await dashboard.OpenAsync();
        var lockLast = await PreviewAsync(tab);

        // No worker takes the events.
        await ConfirmSlowlyAsync(tab, lockLast);

        var panel = tab.Page.Locator("[data-working]");
        await Expect(panel).ToContainTextAsync("haven’t reached the shop yet", new() { Timeout = 120_000 });
        await panel.GetByText("Open the overview").ClickAsync();
        await Expect(tab.Page.Locator("h1")).ToHaveTextAsync("Overview");
    }

    /// <summary>Previews a change of 250 new products, and returns a statement that locks the last one.</summary>
    private async Task<string> PreviewAsync(Tab tab)
    {
        var drafts = Enumerable.Repeat(new ImportedProduct(null, new ProductContent(_word, "/pictures/mug.svg"), 0), 250).ToList();
        var added = await dashboard.WithAsync((ProductImporter importer) => importer.AddAsync(drafts, "ann", _ => { }, default));
        await tab.GoAsync($"/admin/products?q={_word}");
        await tab.Page.Locator("[name=id]").First.CheckAsync();
        await tab.Field("All 250 products").CheckAsync();
        await tab.Button("Edit selected…").ClickAsync();
        await tab.Page.FillAsync("[name=category]", "Mugs");
        await tab.Button("Preview").ClickAsync();
        await Expect(tab.Button("Change 250 products")).ToBeVisibleAsync();
        return $"SELECT id FROM product WHERE id = {added.AddedIds[^1]} FOR UPDATE";
    }

    private async Task ConfirmSlowlyAsync(Tab tab, string lockLast)
    {
        var shown = await WatchPanelAsync(tab);
        Task saving;
        await using (await HeldLock.TakeAsync(dashboard.Database, lockLast))
        {
            saving = tab.Button("Change 250 products").ClickAsync();
            await Eventually.IsTrueAsync(() => Task.FromResult(shown.Contains("Saving: 200 of 250 products")), "the page shows progress");
        }

        await saving;
    }

    /// <summary>Returns the texts that the panel shows from now on. Playwright can't read a page that waits for the next one.</summary>
    private static async Task<ConcurrentBag<string>> WatchPanelAsync(Tab tab)
    {
        ConcurrentBag<string> shown = [];
        tab.Page.Console += (_, message) => shown.Add(message.Text);
        await tab
            .Page.Locator("[data-working]")
            .EvaluateAsync(
                """
                panel => new MutationObserver(() => panel.hidden || console.log(panel.textContent.trim()))
                  .observe(panel, { childList: true, subtree: true })
                """
            );
        return shown;
    }

    private async Task TakeEventsAsync()
    {
        await Eventually.IsTrueAsync(() => dashboard.WithAsync(async (AdminDbContext db) => !await db.Outbox.AnyAsync()), "all are sent");
        await using var connection = await new ConnectionFactory { Uri = new Uri(dashboard.Broker) }.CreateConnectionAsync();
        await using var channel = await connection.CreateChannelAsync();
        foreach (var queue in Topology.WorkerQueues(Topology.MainQueue))
            await channel.QueuePurgeAsync(queue);
    }
}
