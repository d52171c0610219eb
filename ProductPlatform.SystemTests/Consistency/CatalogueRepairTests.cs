using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.SystemTests.Consistency;

/// <summary>Tests what a repair of products must not do, and restores of one database.</summary>
public sealed class CatalogueRepairTests : IAsyncLifetime
{
    private LossScenario _loss = null!;

    public async Task InitializeAsync() => _loss = await LossScenario.StartAsync();

    public async Task DisposeAsync() => await _loss.DisposeAsync();

    [Fact]
    public async Task Events_in_an_outbox_are_no_loss_until_they_have_left_it()
    {
        var product = await _loss.AddProductAsync("Mug");
        await _loss.EditAsync(product, "Cup");
        await _loss.LikeAsync(product);

        Assert.Equal(0, await _loss.CompareAsync() + await _loss.CompareAsync());
        Assert.Null(await _loss.ReadProblemAsync());
        await _loss.LoseAsync();

        Assert.Equal(2, await _loss.CompareAsync());
        Assert.Equal(["Cup"], await _loss.ReadShopAsync());
    }

    [Fact]
    public async Task Products_and_changes_of_another_producer_stay_and_are_no_problem()
    {
        var changed = await _loss.AddProductAsync("Mug");
        var removed = await _loss.AddProductAsync("Vase");
        await _loss.Platform.ChangeAsync(store => store.CreateAsync(new("Draft", "picture"), 0, "test", default, isHidden: true));
        await using var channel = await _loss.Scenario.OpenChannelAsync();
        await channel.SendAsync(Topology.MainQueue, EventNames.ProductDeleted, $"{removed}");
        foreach (var id in (int[])[changed, removed + 1, removed + 1000])
            await channel.SendAsync(Topology.MainQueue, EventNames.ProductUpdated, $$"""{"id":{{id}},"title":"Theirs","image":"i"}""");
        await Eventually.GetAsync(_loss.ReadShopAsync, titles => titles is ["Theirs", "Theirs", "Theirs"]);

        Assert.Equal(0, await _loss.CompareAsync() + await _loss.CompareAllAsync());

        Assert.Equal(["Theirs", "Theirs", "Theirs"], await _loss.ReadShopAsync());
        Assert.Null(await _loss.ReadProblemAsync());
    }

    [Fact]
    public async Task After_a_restore_of_Admin_a_newer_Main_stays_until_resync_even_if_its_events_are_lost()
    {
        var untouched = await _loss.AddProductAsync("Mug");
        var edited = await _loss.AddProductAsync("Vase");
        await _loss.EditAsync(untouched, "Newer mug");
        await _loss.EditAsync(edited, "Newer vase");
        await _loss.DeliverAsync();
        await _loss.Platform.AdminSqlAsync(
            $"UPDATE product SET version = 1, title = 'Older'; DELETE FROM product_history WHERE version > 1"
        );
        await _loss.EditAsync(edited, "Ignored by Main");
        await _loss.DeliverAsync();

        Assert.Equal(0, await _loss.CompareAsync() + await _loss.CompareAsync());

        Assert.Equal(["Newer mug", "Newer vase"], await _loss.ReadShopAsync());
        Assert.Matches($"products {untouched}, {edited} .* run '.* resync'", await _loss.ReadProblemAsync());

        await _loss.ResyncAsync();
        await _loss.LoseAsync();
        await _loss.CompareAsync();
        Assert.Equal(["Older", "Ignored by Main"], await _loss.ReadShopAsync());
        Assert.Null(await _loss.ReadProblemAsync());
    }

    [Fact]
    public async Task After_a_restore_of_Main_the_next_round_delivers_what_was_already_compared()
    {
        await _loss.Platform.CreateProductAsync("Mug");
        await _loss.LoseAsync();
        Assert.Equal(1, await _loss.CompareAsync());
        await _loss.Platform.MainSqlAsync($"DELETE FROM product; DELETE FROM inbox");

        await _loss.CompareAsync();

        Assert.Equal(["Mug"], await _loss.ReadShopAsync());
    }

    [Fact]
    public async Task Only_a_complete_pass_reads_products_that_have_not_changed()
    {
        await _loss.AddProductAsync("Mug");
        await _loss.CompareAsync();
        await _loss.Platform.MainSqlAsync($"DELETE FROM product");

        Assert.Equal(0, await _loss.CompareAsync());
        Assert.Equal(1, await _loss.CompareAllAsync());
    }

    [Fact]
    public async Task A_complete_pass_finds_the_losses_in_every_part_of_a_large_catalogue()
    {
        await BulkRows.AddAdminProductsAsync(_loss.Scenario.AdminDatabase, 1200);
        await BulkRows.AddMainProductsAsync(_loss.Scenario.MainDatabase, 1200);
        await _loss.DeleteAsync(700);
        await _loss.DeleteAsync(800);
        await _loss.LoseAsync();
        await _loss.Platform.MainSqlAsync($"DELETE FROM product WHERE id IN (1, 500, 501, 800, 1000, 1001, 1200)");

        Assert.Equal(8, await _loss.CompareAllAsync());

        Assert.Equal(Enumerable.Range(1, 1200).Except([700, 800]).Select(id => BulkRows.Title(id)), await _loss.ReadShopAsync());
        Assert.Null(await _loss.ReadProblemAsync());
    }

    [Fact]
    public async Task An_event_that_Main_refuses_is_reported_and_neither_repeated_nor_in_the_way()
    {
        await _loss.Platform.MainSqlAsync($"CREATE UNIQUE INDEX one_title ON product (title)");
        try
        {
            await _loss.AddProductAsync("Mug");
            var refused = await _loss.Platform.CreateProductAsync("Mug");
            await using var channel = await _loss.Scenario.OpenChannelAsync();
            await _loss.Platform.CreateProductAsync("Vase");
            await _loss.LoseAsync();

            await _loss.CompareAsync();
            await _loss.Platform.AdminSqlAsync($"UPDATE consistency_differences SET since = since - INTERVAL 1 DAY");
            await _loss.CompareAsync();
            var log = _loss.Comparer.Services.GetFakeLogCollector();
            Assert.Contains("one_title", log.All(), StringComparison.Ordinal);
            await _loss.StartComparerAsync();
            await _loss.CompareAllAsync();

            Assert.DoesNotContain("one_title", _loss.Comparer.Services.GetFakeLogCollector().All(), StringComparison.Ordinal);
            Assert.Equal(["Mug", "Vase"], await _loss.ReadShopAsync());
            Assert.Equal(0u, await channel.CountAsync(Topology.DeadQueue(Topology.MainQueue)));
            Assert.Matches($@"product {refused}\..*Main\.Worker.* dead-letters list", await _loss.ReadProblemAsync());

            await _loss.EditAsync(refused, "Second mug");
            await _loss.LoseAsync();
            Assert.Equal(1, await _loss.CompareAsync());
            Assert.Null(await _loss.ReadProblemAsync());
        }
        finally
        {
            await _loss.Platform.MainSqlAsync($"DROP INDEX one_title ON product");
        }
    }
}
