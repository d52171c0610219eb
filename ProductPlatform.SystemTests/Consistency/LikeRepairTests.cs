using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Consistency;

/// <summary>Tests that a repair counts no like twice, and reports what it can't decide.</summary>
public sealed class LikeRepairTests : IAsyncLifetime
{
    private LossScenario _loss = null!;

    public async Task InitializeAsync() => _loss = await LossScenario.StartAsync();

    public async Task DisposeAsync() => await _loss.DisposeAsync();

    [Fact]
    public async Task A_like_in_a_queue_is_no_loss_until_the_queue_is_purged()
    {
        var product = await _loss.AddProductAsync("Mug");
        await _loss.Platform.AdminWorker.StopAsync();
        await _loss.LikeAsync(product);
        await _loss.PublishAsync(await _loss.LoseAsync());
        await using var channel = await _loss.Scenario.OpenChannelAsync();
        await Eventually.GetAsync(() => channel.CountAsync(Topology.AdminQueue), waiting => waiting == 1);

        Assert.Equal(0, await _loss.CompareAsync() + await _loss.CompareAllAsync());
        Assert.Null(await _loss.ReadProblemAsync());
        await channel.QueuePurgeAsync(Topology.AdminQueue);

        await _loss.CompareAsync();
        Assert.Equal(1, await _loss.CountLikesAsync(product));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Likes_of_another_producer_stay_beside_a_repaired_one(bool isCountedByEarlierVersion)
    {
        var product = await _loss.AddProductAsync("Mug");
        await _loss.DeliverAsync([OutgoingEvents.ProductLiked(product, null, DateTime.UnixEpoch)], producer: "kiosk");
        if (isCountedByEarlierVersion)
        {
            await _loss.Platform.AdminSqlAsync($"DELETE FROM foreign_likes; DELETE FROM consistency");
            await _loss.CompareAllAsync();
        }

        await _loss.LikeAsync(product);
        await _loss.LoseAsync();

        await AssertCountAsync(product, 2);
        Assert.Null(await _loss.ReadProblemAsync());
    }

    [Fact]
    public async Task A_complete_pass_compares_the_likes_of_more_products_than_it_keeps_in_memory()
    {
        List<int> products = [];
        foreach (var title in (string[])["Mug", "Vase", "Bowl", "Plate", "Jug"])
            products.Add(await _loss.Platform.CreateProductAsync(title));
        await _loss.DeliverAsync();
        foreach (var product in products)
            await _loss.LikeAsync(product);
        await _loss.DeliverAsync();

        Assert.Equal(0, await _loss.CompareAllAsync() + await _loss.CompareAllAsync());
        Assert.Null(await _loss.ReadProblemAsync());

        await _loss.Platform.AdminSqlAsync($"UPDATE product SET likes = 0");
        await _loss.CompareAllAsync();
        await _loss.CompareAllAsync();

        Assert.Contains($"products {string.Join(", ", products)}", await _loss.ReadProblemAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Counted_likes_are_not_counted_again_after_the_inbox_has_lost_them()
    {
        var product = await _loss.AddProductAsync("Mug");
        await _loss.LikeAsync(product);
        await _loss.LikeAsync(product);
        await _loss.DeliverAsync();
        await _loss.Platform.AdminSqlAsync($"DELETE FROM inbox");

        await AssertCountAsync(product, 2);
        Assert.Null(await _loss.ReadProblemAsync());

        // One of three likes is lost now, and Admin can't tell which.
        await _loss.LikeAsync(product);
        await _loss.LoseAsync();
        await AssertCountAsync(product, 2);
        Assert.Contains("reconcile --repair", await _loss.ReadProblemAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_lost_like_that_is_older_than_the_inbox_is_reported_until_reconcile_repairs_it()
    {
        var product = await _loss.AddProductAsync("Mug");
        await _loss.LikeAsync(product);
        await _loss.LoseAsync();
        await _loss.Platform.AdminSqlAsync($"UPDATE product SET created_at = created_at - INTERVAL 1 YEAR");
        await _loss.Platform.MainSqlAsync(
            $"UPDATE product_user SET message_id = {Guid.CreateVersion7(TimeProvider.System.GetUtcNow().AddDays(-15))}"
        );

        await AssertCountAsync(product, 0);
        Assert.Matches($"likes of product {product}.*reconcile --repair", await _loss.ReadProblemAsync());

        await _loss.Platform.ReconcileAsync(repair: true, TimeSpan.Zero);
        await _loss.CompareAsync();
        Assert.Null(await _loss.ReadProblemAsync());
        Assert.Equal(1, await _loss.CountLikesAsync(product));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_like_that_a_Python_consumer_has_counted_is_not_counted_again(bool isImportedLater)
    {
        var product = await _loss.AddProductAsync("Mug");
        await _loss.LikeAsync(product);
        await _loss.LoseAsync();
        await _loss.Platform.AdminSqlAsync($"UPDATE product SET likes = 1");
        if (isImportedLater)
            await _loss.Platform.AdminSqlAsync($"UPDATE product SET initial_likes = 1, created_at = UTC_TIMESTAMP(6)");

        await AssertCountAsync(product, 1);
        Assert.Empty(await _loss.LoseAsync());
    }

    [Fact]
    public async Task A_locked_product_delays_only_its_own_likes()
    {
        var locked = await _loss.AddProductAsync("Mug");
        var free = await _loss.AddProductAsync("Vase");
        await _loss.LikeAsync(locked);
        await _loss.LikeAsync(free);
        await _loss.LoseAsync();

        await using (await HeldLock.TakeAsync(_loss.Scenario.AdminDatabase, $"SELECT id FROM product WHERE id = {locked} FOR UPDATE"))
            await _loss.CompareAsync();

        Assert.Equal(1, await _loss.CountLikesAsync(free));
        await AssertCountAsync(locked, 1);
    }

    [Fact]
    public async Task Likes_that_Main_has_lost_in_a_restore_are_reported_also_beside_a_lost_event()
    {
        var product = await _loss.AddProductAsync("Mug");
        await _loss.LikeAsync(product);
        await _loss.DeliverAsync();
        await _loss.CompareAsync();
        await _loss.Platform.MainSqlAsync($"DELETE FROM product_user");
        await _loss.LikeAsync(product);
        await _loss.LikeAsync(product);
        await _loss.LoseAsync();

        await AssertCountAsync(product, 1);

        Assert.Matches("Main was restored.*reconcile --repair", await _loss.ReadProblemAsync());
    }

    [Fact]
    public async Task A_lost_removal_of_a_like_that_the_inbox_has_lost_is_reported()
    {
        var product = await _loss.AddProductAsync("Mug");
        var visitor = await _loss.LikeAsync(product);
        await _loss.DeliverAsync();
        await _loss.Platform.AdminSqlAsync($"DELETE FROM inbox");
        await _loss.UnlikeAsync(product, visitor);
        await _loss.LoseAsync();

        await AssertCountAsync(product, 1);

        Assert.Contains("reconcile --repair", await _loss.ReadProblemAsync(), StringComparison.Ordinal);
    }

    private async Task AssertCountAsync(int product, int expected)
    {
        await _loss.CompareAsync();
        await _loss.CompareAllAsync();
        Assert.Equal(expected, await _loss.CountLikesAsync(product));
    }
}
