using Admin.Data.Shop;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Operations;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Database;

/// <summary>Tests that what the services store at their first start doesn't prevent a restore.</summary>
public sealed class StartedInstallationTests
{
    [Fact]
    public async Task An_installation_that_was_only_started_has_no_data()
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var platform = new ScenarioPlatform(scenario);
        await platform.MigrateAsync(CancellationToken.None);
        await platform.RunAsync(Service.AdminWorker, ["invite-superuser", "--email", "owner@example.com"], CancellationToken.None);
        await using var admin = scenario.OpenAdmin();
        await new ShopStore(admin, TimeProvider.System).ResyncAsync(mainVersion: 0, CancellationToken.None);
        await platform.StartAsync([Service.AdminApi, Service.MainWorker], CancellationToken.None);
        await using var main = scenario.OpenMain();
        await Eventually.IsTrueAsync(async () => await main.Set<StoredPage>().CountAsync() == TextPage.MaxCount, "Main has the shop");

        Assert.False(await platform.HasDataAsync(CancellationToken.None));

        await admin.Database.ExecuteSqlAsync($"UPDATE shop SET hides_name = TRUE");
        Assert.True(await platform.HasDataAsync(CancellationToken.None));
    }
}
