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

    [Theory]
    [InlineData(1280)]
    [InlineData(390)]
    public async Task Photos_can_be_added_named_and_removed_during_the_upload(int width)
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = width, PixelDensity = 2 });
        var network = new TaskCompletionSource();
        await tab.Page.RouteAsync(
            "**/*handler=Upload",
            async route =>
            {
                await network.Task;
                await route.ContinueAsync();
            }
        );
        await tab.GoAsync("/admin/products");
        await SendAsync(tab, "drop", Photo("IMG_1.png", 0x2040C0), Photo("IMG_2.png", 0x40A040));
        await SendAsync(tab, "drop", Photo("IMG_3.png", 0xC06020));
        await Expect(tab.Page.Locator(".photo-cards canvas")).ToHaveCountAsync(3);
        await Expect(tab.Page.Locator("[data-photo-progress]")).ToHaveTextAsync("Uploaded: 0 of 3.");
        await tab.AssertAccessibleAsync();
        await tab.AssertFitsAsync();

        await SelectAsync(tab, "IMG_2.png");
        await tab.Button("Remove").ClickAsync();
        await tab.Field("Title IMG_1.png").FillAsync($"{_word} T-shirt no. 1");
        await tab.Page.Keyboard.PressAsync("Enter");
        await tab.Page.Keyboard.TypeAsync($"{_word} vase");
        await tab.Button("Keep hidden").ClickAsync();
        network.SetResult();

        await Expect(tab.Message).ToContainTextAsync("2 hidden products were added.");
        var products = await dashboard.WithAsync(
            (AdminDbContext db) => db.Products.Where(found => found.Title.Contains(_word)).OrderBy(found => found.Id).ToListAsync()
        );
        Assert.Equal(
            [($"{_word} T-shirt no. 1", true), ($"{_word} vase", true)],
            products.Select(product => (product.Title, product.IsHidden))
        );
        tab.AssertNoErrors();
    }

    [Theory]
    [InlineData("mug-2.png vase.png Mug_1.png mug(3).png", "Mug|Vase")]
    [InlineData("bowl.png bowl-2.png cup1.png cup2.png", "Bowl|Cup")]
    [InlineData("IMG_1.png IMG_2.png DSC01.png DSC02.png 1.png 2.png", "IMG 1|IMG 2|DSC01|DSC02|1|2")]
    [InlineData("SAM_0001.png SAM_0002.png 100_0001.png 100_0002.png", "SAM 0001|SAM 0002|100 0001|100 0002")]
    [InlineData("poster-50.png poster-70.png vase-1.png vase-9.png", "Poster 50|Poster 70|Vase 1|Vase 9")]
    public async Task Only_the_numbered_photos_of_one_product_are_proposed_as_a_group(string files, string titles)
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { PixelDensity = 2 });
        await tab.GoAsync("/admin/products/photos");

        await SendAsync(tab, "drop", [.. files.Split(' ').Select(name => Photo(name, 7))]);

        var shown = await tab
            .Page.Locator("[data-title]:visible")
            .EvaluateAllAsync<string[]>("all => all.map(input => input.value || input.placeholder)");
        Assert.Equal(titles, string.Join('|', shown));
    }

    [Fact]
    public async Task Photos_are_grouped_and_separated_and_a_product_outlasts_its_first_photo()
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = 390 });
        await tab.GoAsync("/admin/products/photos");
        string[] files = ["mug-1.png", "mug-2.png", "mug-3.png", "mug-4.png", "IMG_5.png"];
        await SendAsync(tab, "drop", [.. files.Select((name, index) => Photo(name, 0x103050 * index))]);
        await Expect(tab.Page.Locator("[data-photo-progress]")).ToHaveTextAsync("Uploaded: 5 of 5. Products: 2.");
        var pictures = await tab
            .Page.Locator(".photo-cards img")
            .EvaluateAllAsync<string[]>("all => all.map(image => /[0-9a-f]{32}/.exec(image.src)[0])");

        await tab.Field("Title mug-1.png").FillAsync($"{_word} mug");
        await tab.Field("Price (USD) mug-1.png").FillAsync("twelve");
        await SelectAsync(tab, "mug-1.png");
        await tab.Button("Remove").ClickAsync();
        await SelectAsync(tab, "mug-4.png");
        await tab.Button("Separate").ClickAsync();
        await tab.Field("Title mug-4.png").FillAsync($"{_word} jug");
        await SelectAsync(tab, "IMG_5.png", "mug-4.png");
        await tab.Button("One product").ClickAsync();
        await Expect(tab.Field("Title IMG_5.png")).ToHaveValueAsync($"{_word} jug");
        await SelectAsync(tab, "IMG_5.png");
        await tab.Button("Move later").ClickAsync();
        await SelectAsync(tab, "mug-4.png");
        await tab.Button("Move earlier").ClickAsync();
        await Expect(tab.Field("mug-2.png, product 2")).ToBeVisibleAsync();
        await tab.Button("Move later").ClickAsync();
        await tab.Field("mug-4.png, product").UncheckAsync();
        await tab.Field("IMG_5.png, product").UncheckAsync();
        await tab.AssertAccessibleAsync();
        await tab.AssertFitsAsync();
        await tab.Button("Publish").ClickAsync();
        await Expect(tab.Field("Price (USD) mug-2.png")).ToBeFocusedAsync();
        await tab.Field("Price (USD) mug-2.png").FillAsync("12,50");
        await tab.Button("Publish").ClickAsync();

        await Expect(tab.Message).ToContainTextAsync("2 products were added.");
        var products = await dashboard.WithAsync(
            (AdminDbContext db) => db.Products.Where(found => found.Title.Contains(_word)).OrderBy(found => found.Id).ToListAsync()
        );
        Assert.Equal([($"{_word} mug", 12.50m), ($"{_word} jug", null)], products.Select(product => (product.Title, product.Price)));
        Assert.Equal(
            [pictures[1..3], pictures[3..]],
            products.Select(product => product.Content.GetPictures().Select(address => Path.GetFileNameWithoutExtension(address)).ToArray())
        );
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
        var leaving = tab.Page.ReloadAsync();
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
