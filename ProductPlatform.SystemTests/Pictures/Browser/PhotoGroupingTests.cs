using Admin.Data;
using Microsoft.EntityFrameworkCore;
using static Microsoft.Playwright.Assertions;
using static ProductPlatform.Fixtures.Browser.Uploads;

namespace ProductPlatform.SystemTests.Pictures.Browser;

/// <summary>Tests how photos are grouped, and their page during an upload and without scripts.</summary>
public sealed class PhotoGroupingTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    private readonly string _word = BrowserFixture.Word();

    [Theory]
    [InlineData(1280)]
    [InlineData(390)]
    public async Task Photos_can_be_added_named_and_removed_during_the_upload(int width)
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = width, PixelDensity = 2 });
        var network = new TaskCompletionSource();
        await tab.Page.RouteAsync("**/*handler=Upload", async route =>
        {
            await network.Task;
            await route.ContinueAsync();
        });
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
}
