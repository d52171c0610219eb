using Admin.Data.Shop;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Insights;

/// <summary>Tests which installations count visits.</summary>
public sealed class CountingSettingTests(CatalogueFixture catalogue) : IClassFixture<CatalogueFixture>
{
    [Fact]
    public async Task An_installation_with_data_counts_after_the_owner_turns_it_on_and_an_older_form_keeps_that()
    {
        await catalogue.Dashboard.WithAsync(services => services.GetRequiredService<ShopStore>().CountVisitsIfNewAsync(default));
        Assert.Contains("The shop counts only likes.", await catalogue.ReadTextAsync("/admin/likes"), StringComparison.Ordinal);
        Assert.DoesNotContain("What we count", await catalogue.ReadTextAsync("/admin/pages/edit?privacy=true"), StringComparison.Ordinal);

        await SaveShopAsync(("countsVisits", "true"), ("countsVisits", "false"));
        await SaveShopAsync();

        Assert.DoesNotContain("The shop counts only likes.", await catalogue.ReadTextAsync("/admin/likes"), StringComparison.Ordinal);
        Assert.Contains("What we count", await catalogue.ReadTextAsync("/admin/pages/edit?privacy=true"), StringComparison.Ordinal);
        await catalogue.AddAsync();
        Assert.Contains("Views in 7 days", await catalogue.ReadTextAsync("/admin"), StringComparison.Ordinal);
        await SaveShopAsync(("countsVisits", "false"));
        Assert.Contains("The shop counts only likes.", await catalogue.ReadTextAsync("/admin/likes"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_installation_counts_and_tells_Main()
    {
        await using var scenario = await Scenario.CreateAsync();

        Assert.Equal(0, (await OperatorProcess.RunAsync(scenario, "Admin.Worker", "migrate")).ExitCode);

        await scenario.StartAdminApiAsync();
        await scenario.StartMainWorkerAsync();
        await using var main = scenario.OpenMain();
        await Eventually.IsTrueAsync(async () => (await StoredShop.ReadAsync(main, default)).Identity.CountsVisits, "Main counts");
        await using var admin = scenario.OpenAdmin();
        Assert.True((await StoredShop.ReadAsync(admin, default)).Identity.CountsVisits);
    }

    private async Task SaveShopAsync(params (string, string)[] fields)
    {
        var version = await catalogue.Staff.FieldAsync("/admin/shop", "version");
        Assert.Equal(
            302,
            await catalogue.Staff.PostStatusAsync("/admin/shop", [("version", version), ("name", "Oak"), ("currency", "USD"), .. fields])
        );
    }
}
