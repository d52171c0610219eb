using Admin.Data.Products;
using Admin.Data.Shop;
using MySqlConnector;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Database.Dumps;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Consistency;

/// <summary>Loads a recent dump into one database, and tests that health is degraded exactly while both services differ.</summary>
public sealed class RestoreTests : IAsyncLifetime
{
    private LossScenario _loss = null!;

    private string Admin => _loss.Scenario.AdminDatabase;

    private string Main => _loss.Scenario.MainDatabase;

    public async Task InitializeAsync() => _loss = await LossScenario.StartAsync();

    public async Task DisposeAsync() => await _loss.DisposeAsync();

    [Theory]
    [InlineData(true, true)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public async Task A_price_that_Admin_has_lost_is_reported_also_after_further_edits(bool isComparedFirst, bool doEditsArrive)
    {
        var product = await _loss.AddProductAsync("Mug");
        var backup = await DumpAsync(Admin);
        await SetPriceAsync(product, 50);
        await LoadAsync(Admin, backup);
        if (isComparedFirst)
        {
            await _loss.CompareAsync();
            Assert.Matches($"product {product} .* resync", await _loss.ReadProblemAsync());
        }

        await _loss.EditAsync(product, "First edit");
        await _loss.EditAsync(product, "Second edit");
        await (doEditsArrive ? _loss.DeliverAsync() : _loss.LoseAsync());
        await _loss.StartComparerAsync();

        Assert.Matches($"product {product} .* resync", await CompareTwiceAsync());
        Assert.Equal(["Second edit"], await _loss.ReadShopAsync());

        await SetPriceAsync(product, 44.9m);
        await AssertAgreementAsync();
    }

    [Fact]
    public async Task Products_that_were_added_published_or_deleted_after_the_backup_of_Admin_are_reported_until_resync()
    {
        var deleted = await _loss.AddProductAsync("Mug");
        var draft = deleted + 1;
        await _loss.Platform.ChangeAsync(store => store.CreateAsync(new("Draft", "picture"), 0, "test", default, isHidden: true));
        var backup = await DumpAsync(Admin);
        await _loss.DeleteAsync(deleted);
        await _loss.EditAsync(draft, "Published", isHidden: false);
        var added = await _loss.AddProductAsync("Vase");
        await LoadAsync(Admin, backup);

        Assert.Matches($"products {deleted}, {draft}, {added} .* resync", await CompareTwiceAsync());
        await _loss.Platform.ReconcileAsync(repair: true, TimeSpan.Zero);
        Assert.Matches($"products {deleted}, {draft}, {added} .* resync", await CompareTwiceAsync());

        await _loss.ResyncAsync();
        await _loss.DeliverAsync();
        await AssertAgreementAsync();
        Assert.Empty(await _loss.ReadShopAsync());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_product_that_was_hidden_after_the_backup_of_Admin_stays_hidden_after_resync_until_the_owner_shows_it(bool isEdited)
    {
        var hidden = await _loss.AddProductAsync("Mug");
        await _loss.AddProductAsync("Vase");
        var backup = await DumpAsync(Admin);
        await _loss.EditAsync(hidden, "Mug", isHidden: true);
        await _loss.DeliverAsync();
        await LoadAsync(Admin, backup);
        if (isEdited)
            await SetPriceAsync(hidden, 50);

        await _loss.ResyncAsync();
        await _loss.DeliverAsync();
        await AssertAgreementAsync();
        Assert.Equal(["Vase"], await _loss.ReadShopAsync());

        // The second resync runs while Main still has the product as hidden.
        await _loss.EditAsync(hidden, "Mug", isHidden: false);
        await _loss.ResyncAsync();
        await _loss.DeliverAsync();
        await AssertAgreementAsync();
        Assert.Equal(["Mug", "Vase"], await _loss.ReadShopAsync());
    }

    [Fact]
    public async Task A_product_that_stays_in_the_shop_is_reported_although_its_hidden_edits_have_passed_the_version_of_Main()
    {
        var product = await _loss.AddProductAsync("Mug");
        await _loss.EditAsync(product, "Hidden", isHidden: true);
        await _loss.DeliverAsync();
        var backup = await DumpAsync(Admin);
        await _loss.EditAsync(product, "Shown", isHidden: false);
        await _loss.DeliverAsync();
        await LoadAsync(Admin, backup);

        await _loss.EditAsync(product, "First edit");
        await _loss.EditAsync(product, "Second edit");

        Assert.Matches($"product {product} .* resync", await CompareTwiceAsync());
    }

    [Fact]
    public async Task What_a_worker_of_the_last_release_has_applied_is_no_difference()
    {
        var product = await _loss.AddProductAsync("Mug");
        await SetPriceAsync(product, 50);

        // That worker changes the content and its time, but doesn't record the producer or the members.
        await _loss.Platform.MainSqlAsync($"UPDATE product SET title = 'Theirs', admin_members = 0, changed_at = UTC_TIMESTAMP(6)");
        Assert.Null(await CompareTwiceAsync());

        await _loss.EditAsync(product, "Cup");
        await _loss.DeliverAsync();
        await AssertAgreementAsync();
    }

    [Fact]
    public async Task A_rename_that_repeats_a_lost_version_reaches_the_shop()
    {
        var backup = await DumpAsync(Admin);
        await RenameAsync(new("Mugs", "Cups"));
        await LoadAsync(Admin, backup);

        await RenameAsync(new("Mugs", "Beakers"));

        await AssertAgreementAsync();
        await using var main = _loss.Scenario.OpenMain();
        Assert.Equal([new CategoryRename("Mugs", "Beakers")], (await StoredShop.ReadAsync(main, default)).Renames);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Likes_that_Main_has_lost_are_reported_also_after_resync(bool wereCompared)
    {
        var product = await _loss.AddProductAsync("Mug");
        var backup = await DumpAsync(Main);
        await _loss.LikeAsync(product);
        await _loss.LikeAsync(product);
        await _loss.DeliverAsync();
        if (wereCompared)
            await _loss.CompareAsync();
        await LoadAsync(Main, backup);

        await _loss.ResyncAsync();
        await _loss.DeliverAsync();

        await _loss.CompareAsync();
        Assert.Equal(wereCompared, await _loss.ReadProblemAsync() is not null);
        Assert.Matches($"likes of product {product} .* reconcile --repair", await CompareTwiceAsync());
        await _loss.Platform.ReconcileAsync(repair: true, TimeSpan.Zero);
        await AssertAgreementAsync();
        Assert.Equal(0, await _loss.CountLikesAsync(product));
    }

    [Fact]
    public async Task What_another_producer_has_added_is_no_difference_with_versions_or_after_an_edit()
    {
        var product = await _loss.AddProductAsync("Mug");
        var content = WithPrice(new ProductContent("Theirs", "picture"), 5);
        await using var channel = await _loss.Scenario.OpenChannelAsync();
        var own = OutgoingEvents.ProductCreated(new(product + 1000, content, 0), version: 7, DateTime.UnixEpoch);
        var properties = OutboxPublisher.CreateProperties(own, "kiosk", activity: null, new());
        await channel.SendAsync(Topology.MainQueue, properties, own.Body);
        var change = $$$"""{"id":{{{product}}},"title":"Theirs","image":"i","details":{"description":null,"price":"5"}}""";
        await channel.SendAsync(Topology.MainQueue, EventNames.ProductUpdated, change);
        await Eventually.GetAsync(_loss.ReadShopAsync, titles => titles is ["Theirs", "Theirs"]);

        await _loss.EditAsync(product, "Cup");
        await _loss.DeliverAsync();

        await _loss.CompareAllAsync();
        Assert.Null(await CompareTwiceAsync());
    }

    [Fact]
    public async Task A_product_with_every_field_is_no_difference()
    {
        var product = await _loss.AddProductAsync("Mug");

        await ChangeAsync(product, content =>
            content with
            {
                Title = "茶碗 ☕",
                Details = content.Details with
                {
                    Description = "One line\nand <another> 😀",
                    Price = 44.9m,
                    FormerPrice = 50,
                    Link = "mailto:shop@example.com",
                    Sku = "m-1",
                    Category = "Küche",
                },
                Display = content.Display with { Gallery = new(["/pictures/b.webp"]), Reserved = true, Featured = 2 },
            }
        );

        await _loss.CompareAllAsync();
        await AssertAgreementAsync();
    }

    private static ProductContent WithPrice(ProductContent content, decimal price) =>
        content with
        {
            Details = content.Details with { Price = price },
        };

    private static async Task LoadAsync(string database, string dump)
    {
        await using var connection = new MySqlConnection(database + ";Pooling=false");
        await connection.OpenAsync();
        using var reader = new StringReader(dump);
        await new DumpLoader(connection).ReplaceAsync(reader, default);
    }

    /// <summary>Runs a round first, so that none is overdue after the restore.</summary>
    private async Task<string> DumpAsync(string database)
    {
        await _loss.CompareAsync();
        await using var connection = new MySqlConnection(database + ";Pooling=false");
        await connection.OpenAsync();
        await using var dump = new StringWriter();
        await new DumpWriter(connection, dump).WriteAsync(default);
        return dump.ToString();
    }

    private async Task<string?> CompareTwiceAsync()
    {
        await _loss.CompareAsync();
        await _loss.CompareAsync();
        return await _loss.ReadProblemAsync();
    }

    private async Task AssertAgreementAsync()
    {
        Assert.Null(await CompareTwiceAsync());
        var (admin, main) = await _loss.Platform.ProductsAsync();
        Assert.Equal(admin, main);
    }

    private Task SetPriceAsync(int product, decimal price) => ChangeAsync(product, content => WithPrice(content, price));

    private async Task ChangeAsync(int product, Func<ProductContent, ProductContent> change)
    {
        await _loss.Platform.ChangeAsync(store =>
            store.UpdateAsync(product, new ProductUpdate(content => change(content), "test"), null, default)
        );
        await _loss.DeliverAsync();
    }

    private async Task RenameAsync(CategoryRename rename)
    {
        await using var db = _loss.Scenario.OpenAdmin();
        await new ShopStore(db, TimeProvider.System).AddRenameAsync(rename, default);
        await _loss.DeliverAsync();
    }
}
