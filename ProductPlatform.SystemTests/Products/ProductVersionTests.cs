using Admin.Data;
using Admin.Data.Products;
using Admin.Worker.Resync;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Products;

/// <summary>
/// Tests all operations that assign versions, concurrently and in any order. Main must end with the same products as Admin.
/// </summary>
[Trait("Category", "BothServers")]
public sealed class ProductVersionTests : IAsyncLifetime
{
    private FullPlatform _platform = null!;
    private IHost _operator = null!;

    public async Task InitializeAsync()
    {
        _platform = await FullPlatform.StartAsync();
        _operator = await _platform.Scenario.StartAsync("Admin.Worker", builder =>
        {
            builder.AddAdminData();
            builder.AddResync(_platform.MainUrl);
        });
    }

    public async Task DisposeAsync() => await _platform.DisposeAsync();

    [Fact]
    public async Task A_product_that_a_resync_deleted_in_Main_appears_again_when_it_is_restored()
    {
        var product = await _platform.CreateProductAsync("a");
        await _platform.WaitUntilProductsMatchAsync();
        await _platform.ChangeAsync(store => store.DeleteAsync(product, null, "test", CancellationToken.None));
        await _platform.WaitUntilProductsMatchAsync();
        await _platform.MainSqlAsync($"DELETE FROM product");
        await ResyncAsync();

        await WithBatchesAsync(batches => batches.RestoreAsync([product], "test", CancellationToken.None));

        await _platform.WaitUntilProductsMatchAsync();
        Assert.Single((await _platform.ProductsAsync()).Main);
    }

    [Fact]
    public async Task A_product_that_is_restored_and_deleted_during_a_resync_can_be_restored_in_Main()
    {
        var product = await _platform.CreateProductAsync("a");
        await _platform.WaitUntilProductsMatchAsync();
        await _platform.ChangeAsync(store => store.DeleteAsync(product, null, "test", CancellationToken.None));
        await _platform.WaitUntilProductsMatchAsync();
        await _platform.MainSqlAsync($"DELETE FROM product");
        var reads = new ReadHooks(
            ("SELECT DISTINCT", RestoreAsync),
            ("STRAIGHT_JOIN product_history", () =>
                _platform.ChangeAsync(store => store.DeleteAsync(product, null, "test", CancellationToken.None))
            )
        );
        var host = await _platform.Scenario.StartAsync("Admin.Worker", builder =>
        {
            builder.AddAdminData();
            builder.Services.ConfigureDbContext<AdminDbContext>(options => options.AddInterceptors(reads));
            builder.AddResync(_platform.MainUrl);
        });

        await ResyncAsync(host);
        await RestoreAsync();

        Assert.Equal(0, reads.Remaining);
        await _platform.WaitUntilProductsMatchAsync();
        Assert.Single((await _platform.ProductsAsync()).Main);

        Task RestoreAsync() => WithBatchesAsync(batches => batches.RestoreAsync([product], "test", CancellationToken.None));
    }

    [Fact]
    public async Task Concurrent_changes_of_a_product_get_different_versions()
    {
        const int Changes = 16;
        var product = await _platform.CreateProductAsync("a");

        await Task.WhenAll(
            Enumerable
                .Range(1, Changes)
                .Select(number =>
                    _platform.ChangeAsync(store =>
                        store.UpdateAsync(product, new(_ => new($"title {number}", "picture"), "test"), null, CancellationToken.None)
                    )
                )
        );

        await using var db = _platform.Scenario.OpenAdmin();
        Assert.Equal(
            Enumerable.Range(1, Changes + 1).Select(version => (long)version),
            await db.ProductHistory.Select(entry => entry.Version).Order().ToListAsync()
        );
    }

    [Theory]
    [InlineData(long.MaxValue)]
    [InlineData(long.MinValue)]
    [InlineData((1L << 53) + 1)]
    public async Task An_invalid_version_is_rejected_and_a_stored_one_is_replaced(long version)
    {
        var product = await _platform.CreateProductAsync("a");
        await _platform.WaitUntilProductsMatchAsync();
        await using var channel = await _platform.Scenario.OpenChannelAsync();
        await channel.SendAsync(
            "main",
            "product_updated",
            $$"""{"id":{{product}},"title":"forged","image":"i","likes":0}""",
            "forged",
            new Dictionary<string, object?> { ["x-version"] = version }
        );
        Assert.Equal("forged", Assert.Single(await _platform.Scenario.TakeAsync("main.dead", 1)).BasicProperties.MessageId);

        await _platform.MainSqlAsync($"UPDATE product SET title = 'damaged', version = {version}");
        await ResyncAsync();

        await _platform.WaitUntilProductsMatchAsync();
    }

    [Fact]
    public void There_is_no_version_after_the_last_one() =>
        Assert.Throws<InvalidOperationException>(() => ProductVersions.Next(ProductVersions.Last));

    private async Task WithBatchesAsync(Func<ProductBatches, Task> change)
    {
        await using var scope = _platform.AdminApi.Services.CreateAsyncScope();
        await change(scope.ServiceProvider.GetRequiredService<ProductBatches>());
    }

    private async Task ResyncAsync(IHost? host = null)
    {
        await using var scope = (host ?? _operator).Services.CreateAsyncScope();
        await ResyncCommand.RunAsync(scope.ServiceProvider, CancellationToken.None);
    }
}
