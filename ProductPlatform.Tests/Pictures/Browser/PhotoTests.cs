using Admin.Data;
using Microsoft.EntityFrameworkCore;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;
using static ProductPlatform.Fixtures.Browser.Uploads;

namespace ProductPlatform.Tests.Pictures.Browser;

/// <summary>Tests how users make products from photos.</summary>
public sealed class PhotoTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    private readonly string _word = BrowserFixture.Word();

    [Fact]
    public async Task Photos_that_are_dropped_on_the_list_become_products()
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products");
        await SendAsync(tab, "drop", Photo($"{_word}-oak_chair.png", 4), Photo($"{_word}-table.png", 5));
        await tab.Button("Publish").ClickAsync();

        await Expect(tab.Message).ToContainTextAsync("2 products were added.");
        var titles = tab.Page.Locator("td .main");
        await Expect(titles.Nth(0)).ToContainTextAsync("table", new LocatorAssertionsToContainTextOptions { IgnoreCase = true });
        await Expect(titles.Nth(1)).ToContainTextAsync("oak chair", new LocatorAssertionsToContainTextOptions { IgnoreCase = true });
        await tab.Button("Undo").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("2 added products were deleted.");
        Assert.Equal(0, await dashboard.CountAsync(_word));
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_photo_that_only_the_web_server_refuses_is_not_called_too_large()
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.Page.RouteAsync("**/*handler=Upload", route => route.FulfillAsync(new() { Status = 413, ContentType = "text/html" }));
        await tab.GoAsync("/admin/products/photos");
        await Expect(tab.Page.Locator(".hint").First).ToContainTextAsync("Drop");

        await tab.Page.EvaluateAsync(
            """
            () => {
                const data = new DataTransfer();
                // This size is allowed only for JPEG. Real content would take long to intercept.
                for (const type of ['image/jpeg', 'image/png'])
                    data.items.add(Object.defineProperty(new File(['x'], type, { type }), 'size', { value: 26 << 20 }));
                for (const type of ['dragenter', 'drop']) dispatchEvent(new DragEvent(type, { dataTransfer: data, cancelable: true }));
            }
            """
        );

        await Expect(tab.Page.Locator(".photo-failures .errors"))
            .ToContainTextAsync(["The web server in front of the dashboard refuses files of this size.", "This picture is too large."]);
    }

    [Fact]
    public async Task All_wrong_prices_are_marked_at_once()
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products/photos");
        await SendAsync(tab, "drop", Photo("bed.png", 0x2080C1), Photo("lamp.png", 0x2080C2), Photo("vase.png", 0x2080C3));
        var prices = tab.Page.Locator("[data-price]");
        foreach (var (index, price) in ((string[])["ask", "1’250.—", "cheap"]).Index())
            await prices.Nth(index).FillAsync(price);

        await tab.Button("Publish").ClickAsync();

        await Expect(tab.Page.Locator("[data-price][aria-invalid]")).ToHaveCountAsync(2);
        await Expect(prices.First).ToBeFocusedAsync();
        await prices.First.FillAsync("290");
        await Expect(tab.Page.Locator(".photo-products .errors:not(:empty)")).ToContainTextAsync("“cheap” is not a price");
    }

    [Fact]
    public async Task Photos_survive_a_lost_connection_and_a_wrong_title()
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { PixelDensity = 2 });
        await tab.Page.RouteAsync("**/*handler=Upload", route => route.AbortAsync(), new PageRouteOptions { Times = 1 });
        await tab.GoAsync("/admin/products/photos");
        await SendAsync(tab, "drop", Photo("vase.png", 0x2080C0), new FilePayload { Name = "broken.png", Buffer = [1] });
        await tab.Button("Upload again").ClickAsync();
        await Expect(tab.Page.Locator("[data-photo-progress]")).ToHaveTextAsync("Uploaded: 1 of 2. Failed: 1.");

        await tab.Field("Title vase.png").FillAsync(" ");
        await tab.Button("Publish").ClickAsync();
        await Expect(tab.Page.Locator(".workbench .errors")).ToContainTextAsync(["This file isn’t a picture.", "Title is missing."]);
        await tab.Field("Title vase.png").FillAsync(_word);
        await tab.Button("Publish").ClickAsync();

        await Expect(tab.Message).ToContainTextAsync("1 product was added.");
        Assert.False(
            (await dashboard.WithAsync((AdminDbContext db) => db.Products.SingleAsync(product => product.Title == _word))).IsHidden
        );
    }

    [Fact]
    public async Task The_browser_asks_before_the_user_leaves_an_upload_and_the_texts_stay()
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { PixelDensity = 2 });
        await tab.Page.RouteAsync("**/*handler=Upload", _ => Task.CompletedTask);
        await tab.GoAsync("/admin/products/photos");
        await SendAsync(tab, "drop", Photo("vase.png", 0x2080C0));
        await tab.Field("Title vase.png").ClickAsync();
        await tab.Field("Title vase.png").FillAsync(_word);

        var question = new TaskCompletionSource<IDialog>();
        tab.Page.Dialog += (_, dialog) => question.TrySetResult(dialog);
        var leaving = tab.Page.ReloadWhenLoadedAsync();
        var warning = await question.Task.WaitAsync(TimeSpan.FromMinutes(1));
        Assert.Equal(DialogType.BeforeUnload, warning.Type);
        await warning.AcceptAsync();
        await leaving;

        await Expect(tab.Field("Title vase.png")).ToHaveValueAsync(_word);
        await Expect(tab.Page.Locator(".photo-failures")).ToContainTextAsync("This photo wasn’t uploaded.");
    }

    [Fact]
    public async Task Photos_can_be_used_without_scripts()
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = false });
        await tab.GoAsync("/admin/products/photos");
        await tab.Page.SetInputFilesAsync(
            "[name=files]",
            [
                .. Enumerable.Range(0, 13).Select(number => Photo($"{_word}-{number}.png", 100 + number)),
                new FilePayload
                {
                    Name = "x.png",
                    MimeType = "image/png",
                    Buffer = [1],
                },
            ]
        );
        await tab.Button("Publish").ClickAsync();
        await Expect(tab.Message.First).ToContainTextAsync("13 products were added.");
        await Expect(tab.Page.Locator(".field .errors")).ToContainTextAsync("x.png: This file isn’t a picture.");

        await tab.GoAsync("/admin/products/add");
        await tab.Page.SetInputFilesAsync("[name=photos]", Photo("chair.png", 6));
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Page.Locator(".field .errors")).ToHaveTextAsync("Title is missing.");
        await Expect(tab.Page.Locator("[name=image]")).ToHaveValueAsync(Uploaded());

        await tab.Page.FillAsync("[name=title]", _word);
        await tab.Page.GetByText("Use a picture you already have").ClickAsync();
        await tab.Button("Older").ClickAsync();
        await Expect(tab.Page.Locator("[name=title]")).ToHaveValueAsync(_word);
        var older = tab.Page.Locator("[name=existing]").First;
        var address = (await older.GetAttributeAsync("value"))!;
        await older.CheckAsync(new LocatorCheckOptions { Force = true });
        await tab.SaveAndOpenAsync();
        await Expect(tab.Heading).ToHaveTextAsync(_word);
        await Expect(tab.Page.Locator("[name=image]")).ToHaveValueAsync(address);

        // The buttons for older pictures are above the Save button.
        await tab.Page.FillAsync("[name=title]", $"{_word} 2");
        await tab.Page.PressAsync("[name=title]", "Enter");
        await Expect(tab.Message).ToHaveTextAsync($"The product {_word} 2 was changed.");
        tab.AssertNoErrors();
    }
}
