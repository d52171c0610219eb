using Main.Data.Likes;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Likes;

/// <summary>Tests <c>reconcile</c> with removed likes, and the correction of the totals in the shop.</summary>
[Trait("Category", "BothServers")]
public sealed class UnlikeReconcileTests : UnlikeScenario
{
    [Fact]
    public async Task A_removal_in_transit_is_no_difference_and_is_subtracted_once()
    {
        var visitor = await LikeAsync();
        await LikeAsync();
        await WaitForCountAsync(102);
        await Platform.AdminWorker.StopAsync();
        await UnlikeAsync(visitor);

        var report = await Platform.ReconcileAsync(repair: true, TimeSpan.Zero);

        Assert.Equal((0, 1, 1L, 102), (report.WrongProducts, report.Pending, report.Likes, await CountAsync()));
        await Platform.Scenario.StartAdminWorkerAsync();
        await WaitForCountAsync(101);
    }

    [Fact]
    public async Task A_lost_removal_is_subtracted_and_its_late_message_is_ignored()
    {
        var lost = await LoseRemovalAsync();

        var report = await Platform.ReconcileAsync(repair: true, Eventually.Timeout);

        Assert.Equal((1L, 101), (Assert.Single(report.Differences).Difference, await CountAsync()));
        await DeliverAsync(lost);
        Assert.Equal(101, await CountAsync());
    }

    [Fact]
    public async Task A_lost_removal_that_is_older_than_the_inbox_is_subtracted_once()
    {
        var lost = await LoseRemovalAsync();
        var old = Guid.CreateVersion7(DateTimeOffset.UtcNow.AddDays(-30));
        await Platform.MainSqlAsync($"UPDATE removed_likes SET removal_id = {old}");

        await Platform.ReconcileAsync(repair: true, TimeSpan.Zero);

        Assert.Equal(101, await CountAsync());
        await using var channel = await Platform.Scenario.OpenChannelAsync();
        await channel.SendAsync("admin.unlikes", new() { Type = lost.Type, MessageId = $"{old}" }, lost.Body);
        await Platform.Scenario.WaitForMessageCountAsync("admin.unlikes", 0);
        Assert.Equal(101, await CountAsync());
    }

    [Fact]
    public async Task Repairs_under_load_find_no_difference()
    {
        var load = Task.Run(async () =>
        {
            for (var step = 0; step < 150; step++)
            {
                await UnlikeAsync(await LikeAsync());
                await LikeAsync();
            }
        });
        do
        {
            Assert.Equal(0, (await Platform.ReconcileAsync(repair: true, TimeSpan.Zero)).WrongProducts);
        } while (!load.IsCompleted);

        await load;
        await WaitForCountAsync(250);
    }

    [Fact]
    public async Task A_wrong_total_in_the_shop_is_reported_and_repaired()
    {
        // The sum stays correct, so Main.Worker doesn't correct the totals first.
        await Platform.CreateProductAsync("other");
        await Platform.WaitUntilProductsMatchAsync();
        await LikeAsync();
        await Platform.MainSqlAsync($"UPDATE product SET likes = 1 - likes");

        var found = await OperatorProcess.RunAsync(Platform.Scenario, "Admin.Worker", "reconcile", "--main-url", $"{Platform.MainUrl}");
        await Platform.ReconcileAsync(repair: true, TimeSpan.Zero);

        Assert.Equal(2, found.ExitCode);
        Assert.Contains("but its total in the shop is 0.", found.StandardOutput, StringComparison.Ordinal);
        await using var db = Platform.Scenario.OpenMain();
        Assert.Equal([1, 0], await db.Products.OrderBy(product => product.Id).Select(product => product.Likes).ToListAsync());
    }

    [Fact]
    public async Task The_worker_corrects_the_total_after_a_like_by_a_version_without_totals()
    {
        await using var db = Platform.Scenario.OpenMain();
        db.Likes.Add(new ProductUser { UserId = 1, ProductId = Product });
        await db.SaveChangesAsync();

        await using var worker = FullPlatform.BuildMainWorker(Platform.Scenario);
        await worker.StartAsync();

        await Eventually.IsTrueAsync(() => db.Products.AnyAsync(product => product.Likes == 1), "the total is corrected");
        await worker.StopAsync();
    }

    /// <summary>Adds two likes and removes one, whose event is never published.</summary>
    private async Task<OutboxMessage> LoseRemovalAsync()
    {
        var visitor = await LikeAsync();
        await LikeAsync();
        await WaitForCountAsync(102);
        await Platform.MainApi.StopAsync();
        await UnlikeAsync(visitor);
        await using var db = Platform.Scenario.OpenMain();
        var removal = await db.Outbox.SingleAsync(message => message.Type == "product_unliked");
        await db.Outbox.ExecuteDeleteAsync();
        return removal;
    }
}
