using Admin.Data.Shop;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Load.Upgrade;

/// <summary>Checks text pages and settings that were saved while only a worker of the last release was running.</summary>
internal static class PageCheck
{
    private static readonly TextPage Page = new("legal", "Legal notice", "# Größe & Co") { IsFooterOnly = true };

    /// <summary>Waits until the old worker has applied the last event. A dead letter would leave an earlier version.</summary>
    internal static async Task AddAsync(Scenario scenario)
    {
        await using var admin = scenario.OpenAdmin();
        var pages = new PageStore(admin, TimeProvider.System);
        foreach (var number in Enumerable.Range(1, TextPage.MaxCount))
            await pages.SaveAsync(null, 0, Page with { Slug = $"legal-{number}" }, _ => { }, CancellationToken.None);

        var stored = await StoredShop.ReadAsync(admin, CancellationToken.None);
        var german = stored.Identity with { Language = "de" };
        await new ShopStore(admin, TimeProvider.System).TrySaveAsync(german, stored.Version, _ => { }, CancellationToken.None);
        await using var main = scenario.OpenMain();
        await Eventually.IsTrueAsync(
            () => main.Set<StoredShop>().AnyAsync(shop => shop.Version > stored.Version),
            "the old worker accepts the events of pages and settings"
        );
    }

    internal static async Task WaitForPageAsync(Scenario scenario)
    {
        await using var main = scenario.OpenMain();
        await Eventually.IsTrueAsync(
            async () =>
                await main.Pages.CountAsync(page => page.Text == Page.Text && page.IsFooterOnly) == TextPage.MaxCount
                && (await StoredShop.ReadAsync(main, CancellationToken.None)).Identity.Language == "de",
            "Main has the pages and settings after resync"
        );
    }
}
