using Admin.Data.Import;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Database;

[Trait("Category", "BothServers")]
public sealed class ProductIdTests
{
    /// <summary>A long reader is, for example, a <c>reconcile</c>.</summary>
    [Fact]
    public async Task Reserving_ids_does_not_wait_for_readers_and_leaves_no_rows()
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var reader = scenario.OpenAdmin();
        await using var transaction = await reader.Database.BeginTransactionAsync();
        Assert.Equal(0, await reader.Products.CountAsync());

        await using var db = scenario.OpenAdmin();
        // The reader stays until the end of the test, so waiting for it would never end.
        await new DjangoProductImport(db, TimeProvider.System).ReserveIdsAsync(1000, CancellationToken.None).WaitAsync(Eventually.Timeout);

        Assert.Equal(0, await db.Products.CountAsync());
        var product = new Product { Title = "t", Image = "i" };
        db.Products.Add(product);
        await db.SaveChangesAsync();
        Assert.Equal(1001, product.Id);
    }
}
