using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Contracts;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>The sample's test starts a service under load. These tests cover the contents, the token and the second start.</summary>
[Trait("Category", "BothServers")]
public sealed class CatalogueCopyTests(VersionedApiFixture apis) : IClassFixture<VersionedApiFixture>
{
    [Fact]
    public async Task A_new_service_with_a_token_gets_each_visible_product_whole_and_once_and_follows_the_totals()
    {
        var table = await apis.CreateAsync(
            new
            {
                title = "Table 🫖",
                image = "https://photos.example/table.jpg",
                description = string.Concat(Enumerable.Repeat("😀", 5000)),
                price = "799.50",
                formerPrice = "900",
                link = "mailto:shop@example.org",
                sku = "T-1",
                category = "Tables",
                gallery = (string[])["https://photos.example/top.jpg"],
                reserved = true,
                featured = 2,
                attributes = new Dictionary<string, string[]> { ["Material"] = ["Teak", "Brass"] },
            }
        );
        await apis.CreateAsync(new { title = "Hidden", visible = false });
        await Parallel.ForAsync(0, 200, async (number, _) => await apis.CreateAsync(new { title = $"Chair {number}" }));
        await apis.WaitForShopAsync();
        await apis.Shop.ExpectAsync(204, "PUT", $"/storefront/v1/shoppers/ann/likes/{table}");
        (string, string)[] settings =
        [
            .. await TeamService.CreateSettingsAsync(apis.Scenario),
            ("Catalogue:Url", apis.Admin.BaseAddress!.AbsoluteUri),
            ("Catalogue:Interval", "00:00:00.2"),
        ];

        var refused = await TeamService.StartAsync(apis.Scenario, AddCopy, settings);
        await refused.WaitForHealthAsync("catalogue", HealthStatus.Degraded, "Set Catalogue:Token");
        await refused.Host.StopAsync();

        settings = [.. settings, ("Catalogue:Token", await apis.AdminApp.CreateTokenAsync("products:read"))];
        var first = await TeamService.StartAsync(apis.Scenario, AddCopy, settings);
        await using var db = apis.Scenario.OpenAdmin();
        var visible = await db.Products.Where(product => product.HiddenAt == null).OrderBy(product => product.Id).ToListAsync();
        await first.WaitForAsync<ProductEvent>(change => change.ProductId == visible[^1].Id);
        await first.WaitForAsync<LikeTotals>(read => read.Totals.Contains(new(table, 1)));
        await apis.Shop.ExpectAsync(204, "DELETE", $"/storefront/v1/shoppers/ann/likes/{table}");
        await first.WaitForAsync<LikeTotals>(read => read.Totals is [{ Likes: 0 }] && read.Totals[0].ProductId == table);
        await first.Host.StopAsync();

        var second = await TeamService.StartAsync(apis.Scenario, AddCopy, settings);
        await second.WaitForHealthAsync("catalogue", HealthStatus.Healthy);
        var later = await apis.CreateAsync(new { title = "Later" });
        await second.WaitForAsync<ProductEvent>(change => change.ProductId == later);

        Assert.Equal(
            visible.Select(product => (product.Id, product.Content, product.Version)),
            first.GetReceived<ProductEvent>().Select(change => (change.ProductId, change.Content!, change.Version!.Value))
        );
        Assert.Single(second.GetReceived<ProductEvent>());
    }

    private static void AddCopy(IHostApplicationBuilder builder)
    {
        builder.AddConsumer<StockDb, ProductEvent, TeamService.Handler<ProductEvent>>("stock");
        builder.AddConsumer<StockDb, LikeTotals, TeamService.Handler<LikeTotals>>("stock.likes");
        builder.AddCatalogueCopy<StockDb>();
    }
}
