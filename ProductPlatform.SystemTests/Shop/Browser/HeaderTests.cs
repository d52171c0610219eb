using ProductPlatform.Catalogue;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Shop.Browser;

/// <summary>Tests the header of the shop with the most that an owner can put into it.</summary>
public sealed class HeaderTests(StorefrontFixture shop) : IClassFixture<StorefrontFixture>
{
    private const string FindMisplaced = """
        parts => parts.filter((part, index) => {
            const [box, next] = [part, parts[index + 1]].map(element => element?.getBoundingClientRect());
            return box.width < 40 || box.height > 90 || box.right > (next?.left ?? innerWidth) + 1 || next?.top >= box.bottom;
        }).map(part => `${innerWidth}: ${part.outerHTML}`)
        """;

    [Theory]
    [InlineData("de", "Töpferei und Keramikwerkstatt Käthe Kuhn-Müller am Mühlenweg", "Widerrufsbelehrung")]
    [InlineData("en", "WWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWW", "WWWWWWWWWWWWWWWWWWWWWWWW")]
    [InlineData("es", "Barro", "Condiciones generales de venta, envío y devolución de piezas")]
    [InlineData("fr", "Atelier de céramique et de poterie de Marie-Hélène à Quimper", "CGV")]
    public async Task The_header_keeps_one_row_and_its_menu_has_all_pages(string language, string name, string title)
    {
        await shop.SetIdentityAsync(new(name, "EUR") { Announcement = new string('W', ShopIdentity.MaxAnnouncementLength) });
        await shop.SetPagesAsync([.. Enumerable.Range(1, TextPage.MaxCount).Select(number => new TextPage($"{number}", title, "Text"))]);
        await using var tab = await shop.OpenAsync(new TabOptions { Language = language });
        await tab.GoAsync("/pages/1");
        await tab.Page.ClickAsync(".page-menu summary");

        foreach (var width in (int[])[1280, 1030, 768, 550, 390, 320])
        {
            await tab.Page.SetViewportSizeAsync(width, TabOptions.Height);

            Assert.Empty(await tab.Page.Locator("header > :visible").EvaluateAllAsync<string[]>(FindMisplaced));
            await Expect(tab.Page.Locator(".page-menu a:visible")).ToHaveCountAsync(TextPage.MaxCount);
            await tab.AssertFitsAsync();
        }

        await tab.AssertAccessibleAsync();
        await tab.Page.ClickAsync("#q");
        await Expect(tab.Page.Locator(".page-menu nav")).ToBeHiddenAsync();
        await tab.Page.Keyboard.TypeAsync("jug");
        await tab.Page.ClickAsync("header button");
        await Expect(tab.Heading).ToContainTextAsync("jug");
    }
}
