using Admin.Data.Shop;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;

namespace ProductPlatform.SystemTests.Consistency;

/// <summary>Tests that the regular comparison delivers each kind of lost event.</summary>
[Trait("Category", "BothServers")]
public sealed class RepairTests : IAsyncLifetime
{
    private LossScenario _loss = null!;

    public async Task InitializeAsync() => _loss = await LossScenario.StartAsync();

    public async Task DisposeAsync() => await _loss.DisposeAsync();

    [Fact]
    public async Task Lost_product_events_are_repaired_without_new_versions_or_messages()
    {
        var edited = await _loss.AddProductAsync("Mug");
        var hidden = await _loss.AddProductAsync("Vase");
        var deleted = await _loss.AddProductAsync("Bowl");
        await _loss.EditAsync(edited, "Tasse à café");
        await _loss.EditAsync(hidden, "Vase", isHidden: true);
        await _loss.DeleteAsync(deleted);
        var added = await _loss.Platform.CreateProductAsync("茶碗");
        await _loss.LoseAsync();
        var (before, _) = await _loss.Platform.ProductsAsync();
        using var repaired = _loss.Collect<long>("consistency.repaired");

        await _loss.CompareAsync();
        await _loss.CompareAllAsync();

        Assert.Equal(["Tasse à café", "茶碗"], await _loss.ReadShopAsync());
        var (admin, main) = await _loss.Platform.ProductsAsync();
        Assert.Equal(before, admin);
        Assert.Equal(before, main);
        Assert.Empty(await _loss.LoseAsync());
        Assert.Equal(4, repaired.GetMeasurementSnapshot().Where(count => count.Tags["kind"] is "product").Sum(count => count.Value));
        var entry = Assert.Single(_loss.Comparer.Services.GetFakeLogCollector().GetSnapshot(), entry =>
            entry.Message.StartsWith("Repaired", StringComparison.Ordinal)
        );
        Assert.Contains($"4, for products {edited}, {hidden}, {deleted}, {added}.", entry.Message, StringComparison.Ordinal);
        Assert.Null(await _loss.ReadProblemAsync());
    }

    [Fact]
    public async Task Lost_settings_are_repaired_although_a_page_has_brought_their_version()
    {
        await using var admin = _loss.Scenario.OpenAdmin();
        await _loss.SaveSettingsAsync(new("Oak", "EUR") { Announcement = "Closed in May" });
        await _loss.AddPageAsync(new("about", "About", "Since 1987"));
        await new ShopStore(admin, TimeProvider.System).AddRenameAsync(new("Mugs", "Cups"), default);
        await _loss.LoseAsync();
        await _loss.AddPageAsync(new("terms", "Terms", "Cash only"));
        await _loss.DeliverAsync();

        Assert.Equal(3, await _loss.CompareAsync());

        await using var main = _loss.Scenario.OpenMain();
        var shop = await StoredShop.ReadAsync(main, default);
        Assert.Equal("Closed in May", shop.Identity.Announcement);
        Assert.Equal([new CategoryRename("Mugs", "Cups")], shop.Renames);
        Assert.Equal(
            ["Since 1987", "Cash only"],
            await main.Pages.Where(page => page.Slug != null).OrderBy(page => page.Id).Select(page => page.Text).ToListAsync()
        );
        Assert.Equal(0, await _loss.CompareAsync());
    }

    [Fact]
    public async Task Lost_likes_and_removals_count_once_although_their_messages_arrive_later()
    {
        var product = await _loss.AddProductAsync("Mug");
        var visitor = await _loss.LikeAsync(product);
        await _loss.DeliverAsync();
        await _loss.UnlikeAsync(product, visitor);
        await _loss.LikeAsync(product);
        await _loss.LikeAsync(product);
        var late = await _loss.LoseAsync();

        Assert.Equal(3, await _loss.CompareAsync());
        Assert.Equal(2, await _loss.CountLikesAsync(product));
        await _loss.DeliverAsync(late);

        Assert.Equal(2, await _loss.CountLikesAsync(product));
        await using var admin = _loss.Scenario.OpenAdmin();
        Assert.Equal(2, await admin.LikePeriods.SumAsync(period => (long)period.Likes));
    }
}
