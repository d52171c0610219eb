using Admin.Data.Shop;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Testing;

namespace ProductPlatform.Load.Upgrade;

/// <summary>Checks a text page whose event only a worker of the last release has received.</summary>
internal static class PageCheck
{
    private static readonly TextPage Page = new("legal", "Legal notice", "# Größe & Co");

    /// <summary>Saves the page, and waits until the old worker has applied its event. A dead letter would leave the version at 0.</summary>
    internal static async Task AddAsync(Scenario scenario)
    {
        await using var admin = scenario.OpenAdmin();
        await new PageStore(admin, TimeProvider.System).SaveAsync(null, 0, Page, _ => { }, CancellationToken.None);
        await using var main = scenario.OpenMain();
        await Eventually.IsTrueAsync(
            () => main.Set<StoredShop>().AnyAsync(shop => shop.Version > 0),
            "the old worker accepts the event of a page"
        );
    }

    internal static async Task WaitForPageAsync(Scenario scenario)
    {
        await using var main = scenario.OpenMain();
        await Eventually.IsTrueAsync(
            () => main.Set<StoredPage>().AnyAsync(page => page.Text == Page.Text),
            "Main has the page after resync"
        );
    }
}
