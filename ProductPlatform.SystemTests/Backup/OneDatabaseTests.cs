using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>Restores only one of the databases and tests that both agree when the command has ended.</summary>
[Trait("Category", "Programs")]
public sealed class OneDatabaseTests : IAsyncLifetime
{
    private readonly string _folder = Directory.CreateTempSubdirectory("productplatform-backup-").FullName;
    private FullPlatform _platform = null!;
    private int _edited;
    private int _deleted;
    private int _made;

    public async Task InitializeAsync() => _platform = await FullPlatform.StartAsync();

    public async Task DisposeAsync()
    {
        await _platform.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task An_older_Main_database_gets_the_products_of_Admin_and_keeps_its_likes()
    {
        await RestoreOneAsync("main");

        await AssertProductsAsync((_edited, "edited"), (_made, "made"));
        await AssertLikesAsync(_edited, 1);
        await AssertLikesAsync(_made, 0);
        await _platform.LikeAsync(_edited, user: 2);
        await AssertLikesAsync(_edited, 2);
    }

    [Fact]
    public async Task An_older_Admin_database_keeps_its_products_and_counts_all_likes()
    {
        await using var receiver = await WebhookReceiver.StartAsync();
        await receiver.SubscribeAsync(_platform.Scenario);

        var output = await RestoreOneAsync("admin");

        Assert.Contains($"because the shop had removed them: {_deleted}.", output, StringComparison.Ordinal);
        await using var admin = _platform.Scenario.OpenAdmin();
        Assert.True((await admin.Webhooks.SingleAsync()).IsHeld);
        await AssertProductsAsync((_edited, "first"));
        var returned = await admin.Products.SingleAsync(product => product.Id == _deleted);
        Assert.Equal(("second", true), (returned.Title, returned.IsHidden));
        await AssertLikesAsync(_edited, 2);
        await AssertLikesAsync(_deleted, 1);
        Assert.True(await _platform.CreateProductAsync("new") > _made);
        await _platform.WaitUntilProductsMatchAsync();
    }

    /// <summary>Creates a backup, changes all data, and restores one of the databases.</summary>
    private async Task<string> RestoreOneAsync(string name)
    {
        (_edited, _deleted) = (await _platform.CreateProductAsync("first"), await _platform.CreateProductAsync("second"));
        await _platform.WaitUntilProductsMatchAsync();
        await _platform.LikeAsync(_edited, user: 1);
        await _platform.LikeAsync(_deleted, user: 1);
        await AssertLikesAsync(_edited, 1);
        await AssertLikesAsync(_deleted, 1);
        var backup = await ToolProcess.BackUpAsync(_platform.Scenario, _folder);

        await _platform.ChangeAsync(store =>
            store.UpdateAsync(_edited, new(_ => new("edited", "picture"), "test"), null, CancellationToken.None)
        );
        await _platform.ChangeAsync(store => store.DeleteAsync(_deleted, null, "test", CancellationToken.None));
        _made = await _platform.CreateProductAsync("made");
        await _platform.WaitUntilProductsMatchAsync();
        await _platform.LikeAsync(_edited, user: 2);
        await _platform.LikeAsync(_made, user: 2);
        await AssertLikesAsync(_edited, 2);
        await AssertLikesAsync(_made, 1);
        await _platform.StopAsync();

        var output = await ToolProcess.RestoreAsync(_platform.Scenario, [], backup, name, "--replace");

        // No service has run since the restore.
        var (inAdmin, inMain) = await _platform.ProductsAsync();
        Assert.Equal(inAdmin, inMain);
        _platform = await FullPlatform.StartAsync(_platform.Scenario, _ => Task.CompletedTask);
        Assert.Empty((await _platform.ReconcileAsync(repair: false, TimeSpan.Zero)).Differences);
        return output;
    }

    private async Task AssertProductsAsync(params (int Id, string Title)[] expected)
    {
        await using var main = _platform.Scenario.OpenMain();
        var products = await main.Products.Where(product => product.DeletedAt == null).OrderBy(product => product.Id).ToListAsync();
        Assert.Equal(expected, products.Select(product => (product.Id, product.Title)));
    }

    private async Task AssertLikesAsync(int product, ulong expected) =>
        Assert.Equal(
            expected,
            await Eventually.GetAsync(
                async () =>
                {
                    await using var db = _platform.Scenario.OpenAdmin();
                    return (await db.Products.SingleAsync(row => row.Id == product)).Likes;
                },
                likes => likes == expected
            )
        );
}
