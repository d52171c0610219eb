using Microsoft.EntityFrameworkCore;
using OpenQA.Selenium;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.WebKit;

/// <summary>Follows an owner with Safari's engine.</summary>
public sealed class WebKitOwnerTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    /// <summary>The page is gone when the import has ended, so the tab keeps whether a request for the progress was answered.</summary>
    private const string RecordProgress = """
        const send = fetch;
        window.fetch = (...request) => send(...request).then(response => {
            sessionStorage.progress = response.ok;
            return response;
        });
        """;

    private readonly string _word = BrowserFixture.Word();

    [Fact]
    public async Task An_owner_adds_changes_and_imports_products_and_loses_nothing_on_the_way()
    {
        var owner = await dashboard.AddUserAsync(user => user.IsSuperuser = true);
        await using var browser = await WebKitBrowser.StartAsync(dashboard.App.ClientOptions.BaseAddress);
        await browser.GoAsync("/admin/login");
        await browser.TypeAsync("[name=username]", owner.UserName!);
        await browser.TypeAsync("[name=password]", TestPassword.Text + Keys.Enter);

        await browser.ClickAsync(".open-side");
        await browser.ExpectReachableAsync(".side .home");
        await browser.ClickAsync(".close-side");
        await browser.ExpectReachableAsync(".side .home", isReachable: false);

        await AddFromPhotoAsync(browser);
        await ChangeAsync(browser);
        await ImportAsync(browser);
    }

    private async Task AddFromPhotoAsync(WebKitBrowser browser)
    {
        var photo = Path.Combine(browser.Folder, "image.png");
        await File.WriteAllBytesAsync(photo, TestPictures.Png(300, 200, 0x2080C0));
        await browser.GoAsync("/admin/products/photos");
        await browser.ChooseFilesAsync("#id_files", photo);
        await browser.ExpectTextAsync("[data-photo-progress]", "Uploaded: 1 of 1.");
        await browser.TypeAsync("[data-title]", _word);
        await browser.ClickAsync(".top .brand");
        await browser.ExpectTextAsync("h1", "Overview");
        await browser.BackAsync();
        await browser.ExpectValueAsync("[data-title]", _word);
        await browser.ReloadAsync();
        await browser.ExpectValueAsync("[data-title]", _word);
        await browser.ClickAsync("[name=hidden][value=false]");
        await browser.ExpectTextAsync(".flashes", "1 product was added.");
    }

    private async Task ChangeAsync(WebKitBrowser browser)
    {
        var added = await dashboard.QueryAsync(db => db.Products.SingleAsync(product => product.Title == _word));
        await browser.GoAsync($"/admin/products/{added.Id}");
        await browser.TypeAsync("#id_title", Keys.End + " vase");
        await browser.TypeAsync("#id_description", "speckled");
        await browser.ClickAsync(".top .brand");
        await browser.ExpectTextAsync("h1", "Overview");
        await browser.BackAsync();
        await browser.ExpectValueAsync("#id_title", $"{_word} vase");
        await browser.ExpectValueAsync("#id_description", "speckled");
        await browser.ClickAsync(".actions .primary");
        await browser.ExpectTextAsync(".flashes", $"{_word} vase was changed.");
    }

    private async Task ImportAsync(WebKitBrowser browser)
    {
        const int Rows = 5000;
        var file = Path.Combine(browser.Folder, "products.csv");
        await File.WriteAllLinesAsync(file, ["Title,Price", .. Enumerable.Range(1, Rows).Select(number => $"{_word} cup {number},12")]);
        await browser.GoAsync("/admin/products/import");
        await browser.ChooseFilesAsync("#id_file", file);
        await browser.ClickAsync("[data-guard] .primary");
        await browser.ExpectTextAsync("[data-progress]", "Import");
        browser.Run(RecordProgress);
        await browser.ClickAsync("[data-progress]");
        await browser.ExpectTextAsync(".flashes", "products added");
        Assert.Equal("true", browser.Run("return sessionStorage.progress"));
    }
}
