using System.Security.Cryptography;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.Tests.Archives.Browser;

public sealed class ArchivePageTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    [Fact]
    public async Task The_owner_uploads_a_ZIP_in_pieces_continues_after_a_lost_one_and_downloads_the_shop()
    {
        var word = BrowserFixture.Word();
        var files = Zips.CreateSmallShop(word);
        var photos = Enumerable.Range(1, 3).Select(number => $"pictures/{number:x32}.webp").ToList();
        photos.ForEach(photo => files[photo] = TestPictures.Create("WebP"));
        files.Replace("shop.json", "Since 1990", string.Concat(photos.Select(photo => $"![](/{photo})")));
        files["video.mp4"] = RandomNumberGenerator.GetBytes(9 * 1024 * 1024);
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = 390 });
        var pieces = 0;
        await tab.Page.RouteAsync("**/import?handler=Piece", route => ++pieces == 2 ? route.AbortAsync("aborted") : route.ContinueAsync());

        await tab.GoAsync("/admin/shop");
        await tab.Link("Import a shop").ClickAsync();
        await ChooseAsync(tab, Zips.Pack(files));
        await Expect(tab.Page.GetByRole(AriaRole.Alert)).ToContainTextAsync("The upload failed.");
        await CheckAsync(tab);
        await tab.Button("Preview").ClickAsync();

        await Expect(tab.Page.Locator("#import")).ToContainTextAsync("Products to add: 1");
        await Expect(tab.Page.Locator("#import")).ToContainTextAsync("Photos: 3");
        Assert.Equal(4, pieces);
        await CheckAsync(tab);
        await tab.Button("Import the shop").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("The shop was imported. Products: 1. Text pages: 1. The settings were replaced.");

        await tab.GoAsync("/admin/shop");
        await tab.Link("Download the shop").ClickAsync();
        await tab.WaitForLoadAsync();
        await CheckAsync(tab);
        var download = await tab.Page.RunAndWaitForDownloadAsync(() => tab.Link("Download ZIP").ClickAsync());
        var products = Zips.Unpack(await File.ReadAllBytesAsync(await download.PathAsync()))["products.csv"];
        Assert.Matches(@"^shop-[\d-]+\.zip$", download.SuggestedFilename);
        Assert.Contains(word, System.Text.Encoding.UTF8.GetString(products), StringComparison.Ordinal);
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_wrong_file_gets_its_reason_and_the_form_again()
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/shop/import");

        await ChooseAsync(tab, "id,title"u8.ToArray());

        await Expect(tab.Page.Locator("#id_file_error")).ToHaveTextAsync("This file is not a complete ZIP. Download the shop again.");
        tab.AssertNoErrors();
    }

    private static async Task ChooseAsync(Tab tab, byte[] zip)
    {
        await tab.WaitForLoadAsync();
        await tab.Page.SetInputFilesAsync(
            "#id_file",
            new FilePayload
            {
                Name = "shop.zip",
                MimeType = "application/zip",
                Buffer = zip,
            }
        );
        await tab.Button("Preview").ClickAsync();
    }

    private static async Task CheckAsync(Tab tab)
    {
        await tab.AssertAccessibleAsync();
        await tab.AssertFitsAsync();
    }
}
