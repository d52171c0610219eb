using Microsoft.EntityFrameworkCore;
using ProductPlatform.Database.Changes;

namespace ProductPlatform.SystemTests.Shop.Memory;

/// <summary>Tests that a reload corrects what the version doesn't show.</summary>
[Trait("Category", "BothServers")]
public sealed class CatalogueReloadTests : IAsyncLifetime
{
    private const int Products = 3000;

    private FollowedShop _shop = null!;

    public async Task InitializeAsync() => _shop = await FollowedShop.CreateAsync(Products);

    public async Task DisposeAsync() => await _shop.DisposeAsync();

    [Fact]
    public async Task A_product_that_SQL_has_deleted_leaves_the_catalogue()
    {
        await _shop.GetAsync();
        var now = _shop.Time.GetUtcNow().UtcDateTime;
        await _shop.Db.Database.ExecuteSqlAsync(
            $"INSERT INTO product (id, title, image, version, changed_at) VALUES (5000, 'Jug', '', 1, {now})"
        );
        await _shop.Db.CountChangeAsync(default);
        Assert.NotNull((await _shop.GetAsync()).Find(5000));

        await _shop.Db.Database.ExecuteSqlAsync($"DELETE FROM product WHERE id = 5000");

        await _shop.ReloadUntilAsync(() => _shop.Catalogue.Last!.Snapshot.Find(5000) is null, "the product is gone");
    }

    [Fact]
    public async Task A_removal_that_a_failover_has_lost_is_undone_although_the_version_has_grown()
    {
        await _shop.GetAsync();
        var now = _shop.Time.GetUtcNow().UtcDateTime;
        var before = await _shop.Db.Products.Where(product => product.Id == 5).Select(product => product.ChangedAt).SingleAsync();
        await _shop.Db.Database.ExecuteSqlAsync($"UPDATE product SET deleted_at = {now}, changed_at = {now} WHERE id = 5");
        await _shop.Db.CountChangeAsync(default);
        Assert.Null((await _shop.GetAsync()).Find(5));

        await _shop.Db.Database.ExecuteSqlAsync($"UPDATE product SET deleted_at = NULL, changed_at = {before} WHERE id = 5");

        await _shop.ReloadUntilAsync(() => _shop.Catalogue.Last!.Snapshot.Find(5) is not null, "the product is back");
    }

    [Fact]
    public async Task A_new_product_gets_its_texts_in_memory_although_that_is_full()
    {
        await using var full = await FollowedShop.CreateAsync(Products, megabytes: 1);
        Assert.Null((await full.GetAsync()).Find(1)!.Value.Content);

        await full.Db.Database.ExecuteSqlAsync(
            $"INSERT INTO product (id, title, image, version, description) VALUES (5000, 'Jug', '', 1, REPEAT('x', 2000))"
        );

        await full.ReloadUntilAsync(() => full.Catalogue.Last!.Snapshot.Find(5000)?.Content is not null, "the texts are in memory");
    }
}
