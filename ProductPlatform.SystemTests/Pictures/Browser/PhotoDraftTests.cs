using Admin.Data;
using Microsoft.EntityFrameworkCore;
using static Microsoft.Playwright.Assertions;
using static ProductPlatform.Fixtures.Browser.Uploads;

namespace ProductPlatform.SystemTests.Pictures.Browser;

/// <summary>Tests that the page for products from photos loses no texts.</summary>
public sealed class PhotoDraftTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    private readonly string _word = BrowserFixture.Word();

    [Fact]
    public async Task Grouped_photos_keep_their_texts_through_a_reload_until_they_are_separated()
    {
        await using var tab = await OpenWithPhotosAsync(3);
        await tab.Field("Description IMG_1.png").FillAsync("A blue bowl");
        await tab.Field("Description IMG_2.png").FillAsync("A tall vase");
        await tab.Field("Title IMG_2.png").FillAsync(_word);
        await tab.Field("Category for all").FillAsync("Pots");
        await SelectAsync(tab, "IMG_1.png", "IMG_2.png");
        await tab.Button("One product").ClickAsync();
        await tab.Field("Description IMG_1.png").FillAsync("A green bowl");

        await tab.Page.ReloadWhenLoadedAsync();
        await Expect(tab.Page.Locator("[data-photo-progress]")).ToHaveTextAsync("Uploaded: 3 of 3. Products: 2.");
        await Expect(tab.Field("Category for all")).ToHaveValueAsync("Pots");
        await tab.AssertAccessibleAsync();
        await SelectAsync(tab, "IMG_1.png", "IMG_2.png");
        await tab.Button("Separate").ClickAsync();

        Assert.Equal(["A green bowl", "A tall vase", ""], await ReadAsync(tab, "[data-description]"));
        Assert.Equal(["", _word, ""], await ReadAsync(tab, "[data-title]"));
        await tab.Button("Publish").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("3 products were added.");
        await tab.GoAsync("/admin/products/photos");
        await Expect(tab.Page.Locator(".photo-cards li")).ToHaveCountAsync(0);
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Grouping_the_rest_leaves_out_described_pieces()
    {
        await using var tab = await OpenWithPhotosAsync(6);
        await tab.Field("Description IMG_3.png").FillAsync("A blue bowl");
        await tab.Field("Description IMG_4.png").FillAsync("A tall vase");
        await SelectAsync(tab, "IMG_1.png", "IMG_2.png");
        await tab.Button("One product").ClickAsync();

        await tab.Button("Group the rest by 2").ClickAsync();

        Assert.Equal(["", "A blue bowl", "A tall vase", ""], await ReadAsync(tab, "[data-description]"));
    }

    [Fact]
    public async Task The_list_leads_to_the_draft_and_each_way_to_discard_it_has_Undo()
    {
        await using var tab = await OpenWithPhotosAsync(1);
        await tab.Field("Title IMG_1.png").FillAsync(_word);
        var discard = tab.Button("Discard 1 photo and its texts");
        await tab.Link("Cancel").ClickAsync();
        await Expect(tab.Heading).ToHaveTextAsync("Products");
        await Expect(tab.Page.Locator(".draft p")).ToHaveTextAsync("1 photo was removed.");
        await tab.Button("Undo").ClickAsync();
        await discard.ClickAsync();
        await tab.Button("Undo").ClickAsync();
        await tab.GoAsync("/admin/products");
        await discard.ClickAsync();
        await tab.Button("Undo").ClickAsync();

        await tab.Link("Continue").ClickAsync();

        await Expect(tab.Field("Title IMG_1.png")).ToHaveValueAsync(_word);
        await discard.ClickAsync();
        await tab.Page.ReloadWhenLoadedAsync();
        await Expect(tab.Page.Locator(".photo-cards li, .draft")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_photo_that_was_deleted_meanwhile_is_chosen_again_and_keeps_its_texts()
    {
        await using var tab = await OpenWithPhotosAsync(1);
        await tab.Field("Title IMG_1.png").FillAsync(_word);
        await dashboard.WithAsync((AdminDbContext db) => db.Pictures.ExecuteDeleteAsync());
        await tab.Page.ReloadWhenLoadedAsync();

        await tab.Button("Publish").ClickAsync();
        await Expect(tab.Page.Locator(".photo-failures")).ToContainTextAsync("This picture no longer exists.");
        var chooser = await tab.Page.RunAndWaitForFileChooserAsync(() => tab.Button("Upload again").ClickAsync());
        await chooser.SetFilesAsync(Photo("image.png", 9));
        await tab.Button("Publish").ClickAsync();

        await Expect(tab.Message).ToContainTextAsync("1 product was added.");
        Assert.Equal(1, await dashboard.CountAsync(_word));
    }

    [Fact]
    public async Task Products_whose_answer_was_lost_are_added_once()
    {
        await using var tab = await OpenWithPhotosAsync(1);
        await tab.Field("Title IMG_1.png").FillAsync(_word);
        await LostAnswers.PressAsync(tab.Page, tab.Button("Publish"));
        await tab.Field("Description IMG_1.png").FillAsync("A blue bowl");

        await tab.Button("Publish").ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync("Already added: 1 product. Your other changes aren’t saved.");
        Assert.Equal(1, await dashboard.CountAsync(_word));
        await tab.Button("Add as new").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("1 product was added.");
        Assert.Equal(2, await dashboard.CountAsync(_word));
    }

    [Fact]
    public async Task The_list_does_not_offer_a_draft_that_was_added()
    {
        await using var tab = await OpenWithPhotosAsync(2);
        await LostAnswers.PressAsync(tab.Page, tab.Button("Publish"));

        await tab.GoAsync("/admin/products");

        await Expect(tab.Page.Locator(".draft")).ToHaveTextAsync("Already added: 2 products");
        await tab.GoAsync("/admin/products/photos");
        await Expect(tab.Page.Locator(".photo-cards li, .draft")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task Removed_photos_return_with_their_texts_and_later_texts_stay()
    {
        await using var tab = await OpenWithPhotosAsync(3);
        foreach (var file in (string[])["IMG_2.png", "IMG_1.png"])
        {
            await tab.Field($"Description {file}").FillAsync($"About {file}");
            await SelectAsync(tab, file);
            await tab.Button("Remove").ClickAsync();
        }

        await tab.Field("Description IMG_3.png").FillAsync("A tall vase");
        await tab.AssertAccessibleAsync();
        await tab.Button("Undo").ClickAsync();
        await tab.Button("Undo").ClickAsync();

        await tab.Page.ReloadWhenLoadedAsync();
        Assert.Equal(["About IMG_1.png", "About IMG_2.png", "A tall vase"], await ReadAsync(tab, "[data-description]"));
    }

    private static Task<string[]> ReadAsync(Tab tab, string selector) =>
        tab.Page.Locator(selector).EvaluateAllAsync<string[]>("all => all.map(field => field.value)");

    private async Task<Tab> OpenWithPhotosAsync(int count)
    {
        var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products/photos");
        await SendAsync(tab, "drop", [.. Enumerable.Range(1, count).Select(number => Photo($"IMG_{number}.png", 0x102030 * number))]);
        await Expect(tab.Page.Locator("[data-photo-progress]")).ToHaveTextAsync($"Uploaded: {count} of {count}.");
        return tab;
    }
}
