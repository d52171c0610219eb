using Microsoft.Playwright;
using ProductPlatform.TestEnvironment;
using static Microsoft.Playwright.Assertions;
using static ProductPlatform.Fixtures.Browser.Uploads;

namespace ProductPlatform.SystemTests.Pictures.Browser;

/// <summary>Tests the photos in the form of one product.</summary>
public sealed class ProductFormPhotoTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    private readonly string _word = BrowserFixture.Word();

    [Fact]
    public async Task Several_photos_are_dropped_moved_and_removed()
    {
        await using var tab = await dashboard.OpenAsync();
        var thumbnails = tab.Page.Locator(".sortable img");
        await tab.GoAsync("/admin/products/add");
        await tab.Page.FillAsync("[name=title]", _word);
        await Expect(tab.Page.Locator(".photo.live")).ToBeVisibleAsync();
        await SendAsync(tab, "drop", [.. Enumerable.Range(81, 4).Select(seed => Photo($"{seed}.png", seed))]);
        await Expect(thumbnails).ToHaveCountAsync(4);
        var dropped = await ReadAsync();

        await tab.Button("Move picture 2 forward").PressAsync("Enter");
        await Expect(tab.Button("Move picture 1 forward")).ToBeFocusedAsync();
        await thumbnails.Nth(2).DragToAsync(thumbnails.Nth(1));
        await Expect(thumbnails.Nth(1)).ToHaveAttributeAsync("src", dropped[2]);
        await tab.Button("Remove picture 4").ClickAsync();
        await tab.AssertAccessibleAsync();
        await tab.SaveAndOpenAsync();

        await Expect(tab.Heading).ToHaveTextAsync(_word);
        await Expect(thumbnails).ToHaveCountAsync(3);
        Assert.Equal([dropped[1], dropped[2], dropped[0]], await ReadAsync());
        tab.AssertNoErrors();

        Task<string[]> ReadAsync() => thumbnails.EvaluateAllAsync<string[]>("all => all.map(image => image.getAttribute('src'))");
    }

    [Fact]
    public async Task A_photo_can_be_chosen_dropped_pasted_and_used_again()
    {
        await using var tab = await dashboard.OpenAsync();
        var picture = tab.Page.Locator(".zone img");
        var image = tab.Page.Locator("[name=image]");
        await tab.GoAsync("/admin/products/add");
        await tab.Page.FillAsync("[name=title]", _word);
        await tab.Page.SetInputFilesAsync("[name=photos]", Photo("chair.png", 1));
        await Expect(image).ToHaveValueAsync(Uploaded());
        var first = await image.InputValueAsync();
        await Expect(picture).ToHaveAttributeAsync("src", first);
        await tab.SaveAndOpenAsync();
        await Expect(tab.Heading).ToHaveTextAsync(_word);
        await Expect(picture).ToHaveAttributeAsync("src", first);

        await tab.Page.SetInputFilesAsync("[name=photos]", Photo("table.png", 2));
        await Expect(tab.Page.Locator(".sortable li")).ToHaveCountAsync(2);
        await Expect(image).ToHaveValueAsync(first);
        await tab.Button("Remove picture 1").ClickAsync();
        await Expect(image).Not.ToHaveValueAsync(first);
        var second = await image.InputValueAsync();
        await SendAsync(tab, "paste", Photo("lamp.png", 3));
        await Expect(tab.Page.Locator(".sortable li")).ToHaveCountAsync(2);

        await SendAsync(tab, "drop", new FilePayload { Name = "broken.png", Buffer = [1, 2, 3] });
        await Expect(tab.Page.Locator("#id_photos_status"))
            .ToHaveTextAsync("broken.png: This file isn’t a picture. Use JPEG, HEIC, PNG, WebP, GIF or AVIF.");
        await tab.AssertAccessibleAsync();

        await tab.GoAsync(tab.Page.Url);
        await tab.Page.GetByText("Use a picture you already have").ClickAsync();
        await tab.Page.Locator($"[name=existing][value='{second}']").CheckAsync(new LocatorCheckOptions { Force = true });
        await Expect(image).ToHaveValueAsync(second);
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync($"The product {_word} was changed.");
        await Expect(tab.Page.Locator($"tr:has-text('{_word}') img")).ToHaveAttributeAsync("src", second.Replace(".webp", "-small.webp"));

        // The replaced photo is no longer public, but the dashboard still shows it.
        using var stranger = new Visitor(new Uri(tab.Page.Url));
        var replaced = first.Replace(".webp", "-preview.jpg");
        await TestEnvironment.Eventually.GetAsync(() => stranger.StatusAsync(replaced), status => status == 404);
        await tab.Page.EvaluateAsync("address => Object.assign(new Image(), { src: address }).decode()", replaced);
        tab.AssertNoErrors();
    }
}
