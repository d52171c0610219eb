using Admin.Data;
using Admin.Data.Products;
using Admin.Worker.Resync;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using ProductPlatform.Catalogue;

namespace ProductPlatform.SystemTests.Products;

/// <summary>Tests that Main follows generated changes of products.</summary>
public sealed class RandomChangeTests : IAsyncLifetime
{
    private const int Seed = 20261127;
    private const int Lanes = 4;
    private const int StepsPerLane = 250;
    private const int StepsBetweenResyncs = 100;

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
    public async Task After_random_changes_and_resyncs_Main_has_the_same_products_as_Admin()
    {
        List<int> products = [];
        for (var number = 0; number < 8; number++)
            products.Add(await _platform.CreateProductAsync($"product {number}"));
        var steps = 0;
        var resync = new SemaphoreSlim(0);
        using var done = new CancellationTokenSource();
        var resyncs = Task.Run(async () =>
        {
            for (var run = 0; run < Lanes * StepsPerLane / StepsBetweenResyncs; run++)
            {
                await resync.WaitAsync(done.Token);
                await ResyncAsync();
            }
        });

        await Task.WhenAll(
            Enumerable
                .Range(0, Lanes)
                .Select(lane =>
                    Task.Run(async () =>
                    {
                        var random = new Random(Seed + lane);
                        for (var step = 0; step < StepsPerLane; step++)
                        {
                            await StepAsync(random, products);
                            if (Interlocked.Increment(ref steps) % StepsBetweenResyncs == 0)
                                resync.Release();
                        }
                    })
                )
        );
        await resyncs.WaitAsync(TimeSpan.FromMinutes(2));

        await _platform.WaitUntilProductsMatchAsync();
    }

    private async Task StepAsync(Random random, List<int> products)
    {
        var id = products[random.Next(products.Count)];
        var title = $"title {random.Next(1000)}";
        switch (random.Next(13))
        {
            case < 3:
                await _platform.ChangeAsync(store =>
                    store.UpdateAsync(id, new(_ => new(title, "picture"), "test"), null, CancellationToken.None)
                );
                break;
            case < 5:
                await _platform.ChangeAsync(store => store.DeleteAsync(id, null, "test", CancellationToken.None));
                break;
            case < 8:
                await WithBatchesAsync(batches =>
                    batches.RestoreAsync([id, products[random.Next(products.Count)]], "test", CancellationToken.None)
                );
                break;
            case < 9:
                await ImportAsync(new ImportedProduct(id, new(title, "imported"), 0));
                break;
            case < 10:
                await WithBatchesAsync(async batches =>
                {
                    await using var db = _platform.Scenario.OpenAdmin();
                    var ids = await db.Products.Select(p => p.Id).ToListAsync();
                    var change = await batches.ApplyAsync(
                        ids,
                        product => product with { Content = new(title, "at once") },
                        "test",
                        CancellationToken.None
                    );
                    await new ProductUndo(db, TimeProvider.System).UndoAsync(change.At, "test", mayDelete: false, CancellationToken.None);
                });
                break;
            case < 12:
                var hide = random.Next(2) == 0;
                await _platform.ChangeAsync(store =>
                    store.UpdateAsync(id, new(_ => new(title, "hidden"), "test") { IsHidden = hide }, null, CancellationToken.None)
                );
                break;
            default:
                await WithBatchesAsync(batches =>
                    batches.DeleteAsync([id, products[random.Next(products.Count)]], "test", CancellationToken.None)
                );
                break;
        }
    }

    private async Task ImportAsync(ImportedProduct draft)
    {
        await using var scope = _platform.AdminApi.Services.CreateAsyncScope();
        await scope.ServiceProvider.GetRequiredService<ProductImporter>().ImportAsync([draft], "test", CancellationToken.None);
    }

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
