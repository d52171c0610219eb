using Admin.Data;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Retention;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Products;

/// <summary>Tests that retention and resync leave what Undo needs.</summary>
[Trait("Category", "BothServers")]
public sealed class UndoAfterMaintenanceTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_first_change_after_years_can_be_undone(bool hasLostHistory)
    {
        await using var scenario = await Scenario.CreateAsync();
        var worker = await scenario.StartAdminWorkerAsync();
        var retention = worker.Services.GetServices<IHostedService>().OfType<RetentionService<AdminDbContext>>().Single();
        await using var db = scenario.OpenAdmin();
        var past = new ProductStore(db, new FakeTimeProvider(DateTimeOffset.UtcNow.AddYears(-2)));
        var product = await past.CreateAsync(new("First", "i"), 0, "ann", CancellationToken.None);
        await past.UpdateAsync(product.Id, new(_ => new("Right", "i"), "ann"), null, CancellationToken.None);
        await retention.RunOnceAsync(CancellationToken.None);
        Assert.Equal("Right", (await db.ProductHistory.SingleAsync()).Title);
        if (hasLostHistory)
            await db.ProductHistory.ExecuteDeleteAsync();
        var undo = new ProductUndo(db, TimeProvider.System);
        var import = await new ProductImporter(db, TimeProvider.System).ImportAsync(
            [new ImportedProduct(product.Id, new("Mistake", "i"), 0)],
            "ann",
            CancellationToken.None
        );
        await retention.RunOnceAsync(CancellationToken.None);

        await undo.UndoAsync(import!.At, "ann", mayDelete: true, CancellationToken.None);

        Assert.Equal("Right", (await db.Products.AsNoTracking().SingleAsync()).Title);
    }

    [Theory]
    [InlineData("had_details")]
    [InlineData("had_display")]
    [InlineData("had_other_members")]
    public async Task Retention_keeps_the_last_entry_with_members_that_later_entries_lack(string column)
    {
        await using var scenario = await Scenario.CreateAsync();
        var worker = await scenario.StartAdminWorkerAsync();
        var retention = worker.Services.GetServices<IHostedService>().OfType<RetentionService<AdminDbContext>>().Single();
        await using var db = scenario.OpenAdmin();
        var store = new ProductStore(db, TimeProvider.System);
        var product = await store.CreateAsync(new("Version 1", "i"), 0, "ann", CancellationToken.None);
        foreach (var title in (string[])["Version 2", "Version 3", "Version 4"])
            await store.UpdateAsync(product.Id, new(_ => new(title, "i"), "ann"), null, CancellationToken.None);
        var expire = $"UPDATE product_history SET changed_at = '2000-01-01', {column} = IF(version > 2, 0, 1)";
        await db.Database.ExecuteSqlRawAsync(expire);

        await retention.RunOnceAsync(CancellationToken.None);

        Assert.Equal([2L, 4L], await db.ProductHistory.Select(entry => entry.Version).Order().ToListAsync());
    }

    [Fact]
    public async Task A_resync_does_not_count_as_an_edit()
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var db = scenario.OpenAdmin();
        var product = await new ProductStore(db, TimeProvider.System).CreateAsync(new("Mug", "i"), 0, "ann", CancellationToken.None);
        var undo = new ProductUndo(db, TimeProvider.System);
        ImportedProduct[] drafts = [new(product.Id, new("Mug", "i"), 0) { IsHidden = true }, new(null, new("Added", "i"), 0)];
        var import = await new ProductImporter(db, TimeProvider.System).ImportAsync(drafts, "ann", CancellationToken.None);

        await new ProductResync(db, TimeProvider.System).RunAsync(new Dictionary<int, MainProduct>(), CancellationToken.None);

        Assert.True(await undo.CanUndoAsync(import!.At, "ann", RevisionKind.Updated, CancellationToken.None));
        var reversion = await undo.UndoAsync(import.At, "ann", mayDelete: true, CancellationToken.None);
        Assert.Equal((1, 1, 0), (reversion.Changed, reversion.Deleted, reversion.Skipped));
        Assert.False((await db.Products.AsNoTracking().SingleAsync()).IsHidden);
    }
}
