using Admin.Data;
using Admin.Data.Products;
using Admin.Data.Shop;
using Admin.Worker.Resync;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Products;

[Trait("Category", "BothServers")]
public sealed class ResyncTests : IAsyncLifetime
{
    private FullPlatform _platform = null!;

    public async Task InitializeAsync() => _platform = await FullPlatform.StartAsync();

    public async Task DisposeAsync() => await _platform.DisposeAsync();

    [Fact]
    public async Task A_resync_fills_an_empty_Main_database()
    {
        await _platform.AdminSqlAsync(
            $"""
            INSERT INTO product (title, image, likes, initial_likes, version, created_at, updated_at)
            SELECT CONCAT('product ', seq.n), 'picture', 0, 0, 1, NOW(6), NOW(6)
            FROM (SELECT a.n + 10 * b.n + 100 * c.n AS n
                  FROM JSON_TABLE('[0,1,2,3,4,5,6,7,8,9]', '$[*]' COLUMNS (n INT PATH '$')) a,
                       JSON_TABLE('[0,1,2,3,4,5,6,7,8,9]', '$[*]' COLUMNS (n INT PATH '$')) b,
                       JSON_TABLE('[0,1,2,3,4]', '$[*]' COLUMNS (n INT PATH '$')) c) AS seq
            """
        );

        var result = await ResyncAsync();

        Assert.Equal(500, result.Announced);
        await _platform.WaitUntilProductsMatchAsync();
    }

    [Fact]
    public async Task A_resync_tells_each_webhook_to_read_all_products_again()
    {
        await using var receiver = await WebhookReceiver.StartAsync();
        await receiver.SubscribeAsync(_platform.Scenario);

        await ResyncAsync();

        await _platform.Scenario.StartWebhooksAsync();
        Assert.Equal("catalogue.reset", (await receiver.WaitForAsync(1))[0].Type);
    }

    [Fact]
    public async Task A_resync_replaces_an_identity_with_a_higher_version()
    {
        await using var admin = _platform.Scenario.OpenAdmin();
        await using var main = _platform.Scenario.OpenMain();
        await new ShopStore(admin, TimeProvider.System).TrySaveAsync(new("Oak", "EUR"), 0, _ => { }, default);
        await Eventually.GetAsync(() => StoredShop.ReadAsync(main, default), shop => shop.Version == 1);
        await _platform.MainSqlAsync($"UPDATE shop SET version = 100, identity = REPLACE(identity, 'Oak', 'Ash')");

        await ResyncAsync();

        await Eventually.GetAsync(() => StoredShop.ReadAsync(main, default), shop => shop is { Version: 101, Identity.Name: "Oak" });
    }

    [Fact]
    public async Task A_resync_repairs_pages_and_renames_and_deletes_a_page_that_Admin_does_not_have()
    {
        await using var admin = _platform.Scenario.OpenAdmin();
        await using var main = _platform.Scenario.OpenMain();
        await new PageStore(admin, TimeProvider.System).SaveAsync(null, 0, new("about", "About", "Text"), _ => { }, default);
        await new ShopStore(admin, TimeProvider.System).AddRenameAsync(new("Mugs", "Cups"), default);
        await Eventually.GetAsync(() => StoredPage.ListAsync(main, ShopIdentity.Default, default), pages => pages is [{ Title: "About" }]);
        await Eventually.GetAsync(() => StoredShop.ReadAsync(main, default), shop => shop.Renames.Count == 1);
        await _platform.MainSqlAsync($"UPDATE text_pages SET version = 100, slug = id, title = 'a', text = 'a' WHERE id < 3");
        await _platform.MainSqlAsync($"UPDATE shop SET renames_version = 200, renames = NULL");

        await ResyncAsync();

        await Eventually.GetAsync(() => StoredPage.ListAsync(main, ShopIdentity.Default, default), pages => pages is [{ Title: "About" }]);
        await Eventually.GetAsync(() => StoredShop.ReadAsync(main, default), shop => shop.Renames is [{ To: "Cups" }]);
    }

    [Fact]
    public async Task A_resync_repairs_damaged_rows_with_any_version()
    {
        var products = new[] { await CreateAsync("a"), await CreateAsync("b"), await CreateAsync("c") };
        await _platform.WaitUntilProductsMatchAsync();
        await _platform.MainSqlAsync($"UPDATE product SET title = 'damaged' WHERE id = {products[0]}");
        await _platform.MainSqlAsync($"UPDATE product SET title = 'ahead', version = version + 100 WHERE id = {products[1]}");
        await _platform.MainSqlAsync($"UPDATE product SET deleted_at = NOW(6), version = version + 100 WHERE id = {products[2]}");

        var result = await ResyncAsync();

        Assert.Equal([products[2]], result.Hidden);
        await _platform.WaitUntilProductsMatchAsync();
    }

    [Fact]
    public async Task A_resync_removes_optional_fields_that_only_Main_has()
    {
        await CreateAsync("a");
        await _platform.WaitUntilProductsMatchAsync();
        await _platform.MainSqlAsync($"UPDATE product SET price = 5, sold_out = TRUE");
        await using var main = _platform.Scenario.OpenMain();

        await ResyncAsync();

        await Eventually.GetAsync(() => main.Products.AsNoTracking().SingleAsync(), copy => copy is { Price: null, SoldOut: false });
    }

    [Fact]
    public async Task A_product_can_be_changed_after_a_resync()
    {
        var product = await CreateAsync("a");
        await _platform.WaitUntilProductsMatchAsync();
        await _platform.MainSqlAsync($"UPDATE product SET version = version + 100 WHERE id = {product}");
        await ResyncAsync();

        await _platform.ChangeAsync(store =>
            store.UpdateAsync(product, new(_ => new("changed", "picture"), "test"), null, CancellationToken.None)
        );

        await _platform.WaitUntilProductsMatchAsync();
    }

    [Fact]
    public async Task A_product_that_Admin_does_not_have_is_deleted_and_its_id_is_not_reused()
    {
        await CreateAsync("a");
        await _platform.WaitUntilProductsMatchAsync();
        await _platform.MainSqlAsync($"INSERT INTO product (id, title, image, version) VALUES (5000, 'unknown', 'picture', 9)");

        var result = await ResyncAsync();
        Assert.Equal(1, result.Deleted);
        await _platform.WaitUntilProductsMatchAsync();

        Assert.True(await CreateAsync("b") > 5000);
        await _platform.WaitUntilProductsMatchAsync();
    }

    [Fact]
    public async Task A_damaged_row_with_the_highest_id_does_not_exhaust_the_ids()
    {
        await _platform.MainSqlAsync($"INSERT INTO product (id, title, image, version) VALUES (2147483647, 'unknown', 'picture', 9)");

        await ResyncAsync();

        await _platform.WaitUntilProductsMatchAsync();
        Assert.True(await CreateAsync("a") < 1000);
    }

    [Fact]
    public async Task A_late_event_does_not_restore_a_deleted_product_in_an_empty_Main_database()
    {
        var product = await CreateAsync("a");
        await _platform.WaitUntilProductsMatchAsync();
        await _platform.ChangeAsync(store => store.DeleteAsync(product, null, "test", CancellationToken.None));
        await _platform.WaitUntilProductsMatchAsync();
        await _platform.MainSqlAsync($"DELETE FROM product");
        await _platform.MainSqlAsync($"DELETE FROM inbox");
        await ResyncAsync();
        await Eventually.IsTrueAsync(
            async () =>
            {
                await using var db = _platform.Scenario.OpenMain();
                return await db.Products.AnyAsync(p => p.Id == product && p.DeletedAt != null);
            },
            "Main knows that the product is gone"
        );

        await using var channel = await _platform.Scenario.OpenChannelAsync();
        await channel.SendAsync(
            "main",
            "product_created",
            $$"""{"id":{{product}},"title":"late","image":"i","likes":0}""",
            "late",
            new Dictionary<string, object?> { ["x-version"] = 1L }
        );
        await CreateAsync("behind it");
        await _platform.WaitUntilProductsMatchAsync();
    }

    [Fact]
    public async Task A_resync_does_not_change_likes()
    {
        var product = await CreateAsync("a");
        await _platform.WaitUntilProductsMatchAsync();
        await _platform.LikeAsync(product, 1);
        await _platform.LikeAsync(product, 2);
        await Eventually.IsTrueAsync(async () => await LikesAsync(product) == (2, 2ul), "both likes are counted");

        await ResyncAsync();
        await _platform.WaitUntilProductsMatchAsync();

        Assert.Equal((2, 2ul), await LikesAsync(product));
    }

    [Fact]
    public async Task A_resync_during_changes_results_in_the_newest_products()
    {
        var products = new List<int>();
        for (var number = 0; number < 20; number++)
            products.Add(await CreateAsync($"product {number}"));

        using var stop = new CancellationTokenSource();
        var edits = Task.Run(async () =>
        {
            for (var edit = 0; !stop.IsCancellationRequested; edit++)
            {
                await _platform.ChangeAsync(store =>
                    store.UpdateAsync(
                        products[edit % products.Count],
                        new(_ => new($"edit {edit}", "picture"), "test"),
                        null,
                        CancellationToken.None
                    )
                );
            }
        });
        for (var run = 0; run < 5; run++)
            await ResyncAsync();
        await stop.CancelAsync();
        await edits;

        await _platform.WaitUntilProductsMatchAsync();
    }

    [Fact]
    public async Task The_command_prints_the_number_of_events()
    {
        await CreateAsync("a");
        await _platform.WaitUntilProductsMatchAsync();
        await _platform.MainSqlAsync($"UPDATE product SET title = 'damaged'");

        var resync = await OperatorProcess.RunAsync(
            _platform.Scenario,
            "Admin.Worker",
            "resync",
            "--main-url",
            _platform.MainUrl.ToString()
        );

        Assert.Equal(0, resync.ExitCode);
        Assert.StartsWith("1 products announced, 0 announced as deleted.", resync.StandardOutput, StringComparison.Ordinal);
        await _platform.WaitUntilProductsMatchAsync();
    }

    private Task<int> CreateAsync(string title) => _platform.CreateProductAsync(title);

    private async Task<ResyncResult> ResyncAsync()
    {
        var host = await _platform.Scenario.StartAsync("Admin.Worker", builder =>
        {
            builder.AddAdminData();
            builder.AddResync(_platform.MainUrl);
        });
        await using var scope = host.Services.CreateAsyncScope();
        return await ResyncCommand.RunAsync(scope.ServiceProvider, CancellationToken.None);
    }

    private async Task<(int InMain, ulong Counted)> LikesAsync(int product)
    {
        await using var main = _platform.Scenario.OpenMain();
        await using var admin = _platform.Scenario.OpenAdmin();
        return (
            await main.Likes.CountAsync(like => like.ProductId == product),
            (await admin.Products.SingleAsync(p => p.Id == product)).Likes
        );
    }
}
