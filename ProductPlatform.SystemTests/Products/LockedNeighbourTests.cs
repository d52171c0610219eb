using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Products;

/// <summary>Tests that a change locks only its own products. In a small table, a server prefers to scan and lock all rows.</summary>
[Trait("Category", "BothServers")]
public sealed class LockedNeighbourTests
{
    private const string Actor = "ann";

    [Theory]
    [InlineData(3)]
    [InlineData(8)]
    public async Task A_change_of_nearly_all_products_does_not_wait_for_the_one_that_it_leaves_out(int count)
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var db = scenario.OpenAdmin();
        await using var blocker = scenario.OpenAdmin();
        var drafts = Enumerable.Repeat(new ImportedProduct(null, new ProductContent("Mug", "i"), 0), count).ToList();
        await new ProductImporter(db, TimeProvider.System).AddAsync(drafts, Actor, _ => { }, default);
        var all = await db.Products.Select(product => product.Id).Order().ToListAsync();
        await db.Database.ExecuteSqlAsync($"ANALYZE TABLE product, product_history");
        await blocker.Database.BeginTransactionAsync();
        await blocker.Database.ExecuteSqlAsync($"UPDATE product SET title = 'Held' WHERE id = {all[0]}");
        var batches = new ProductBatches(db, TimeProvider.System);
        var ids = all[1..];

        var change = await batches.ApplyAsync(ids, product => product with { IsHidden = true }, Actor, default);
        await new ProductUndo(db, TimeProvider.System).UndoAsync(change.At, Actor, mayDelete: false, default);
        await batches.DeleteAsync(ids, Actor, default);
        Assert.Equal([all[0]], await db.Products.Select(product => product.Id).ToListAsync());
        await batches.RestoreAsync(ids, Actor, default);

        Assert.Equal(all, await db.Products.Where(product => product.HiddenAt == null).Select(product => product.Id).Order().ToListAsync());
    }
}
