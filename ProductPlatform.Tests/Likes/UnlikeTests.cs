using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.DeadLetters;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Likes;

/// <summary>Tests how Admin applies the removal of a like.</summary>
public sealed class UnlikeTests : UnlikeScenario
{
    [Fact]
    public async Task Any_order_of_likes_removals_and_duplicates_gives_the_same_count_and_chart()
    {
        var likes = Enumerable.Range(0, 60).Select(_ => OutgoingEvents.ProductLiked(Product, null, DateTime.UtcNow)).ToList();
        var removals = likes.Take(40).Select(like => Removal(like.MessageId)).ToList();
        OutboxMessage[] all = [.. likes, .. likes, .. removals, .. removals];
        new Random(1).Shuffle(all);

        await DeliverAsync(removals.Take(10));
        Assert.Equal(100, await CountAsync());
        await DeliverAsync(all);

        Assert.Equal(120, await CountAsync());
        await using var db = Platform.Scenario.OpenAdmin();
        Assert.Equal(20, await db.LikePeriods.SumAsync(period => (long)period.Likes));
    }

    [Fact]
    public async Task A_like_whose_inbox_row_has_expired_is_subtracted_from_its_own_period_and_never_from_the_initial_likes()
    {
        var day = DateTime.UtcNow.Date.AddDays(-30);
        await LikeAsync();
        await WaitForCountAsync(101);
        await Platform.AdminSqlAsync($"UPDATE product SET likes = 102");
        await Platform.AdminSqlAsync($"INSERT INTO product_likes_hourly (product_id, hour, likes) VALUES ({Product}, {day}, 1)");

        await DeliverAsync(Removal(Guid.CreateVersion7(day)));

        Assert.Equal(101, await CountAsync());
        await using var db = Platform.Scenario.OpenAdmin();
        Assert.NotEqual(day, (await db.LikePeriods.SingleAsync()).Start);

        await DeliverAsync(Enumerable.Range(0, 3).Select(_ => Removal(Guid.CreateVersion7(day))));
        Assert.Equal(100, await CountAsync());
    }

    [Fact]
    public async Task A_like_that_is_removed_from_a_deleted_product_does_not_return_with_it()
    {
        var visitor = await LikeAsync();
        await LikeAsync();
        await WaitForCountAsync(102);
        await using var scope = Platform.AdminApi.Services.CreateAsyncScope();
        var products = scope.ServiceProvider.GetRequiredService<ProductBatches>();
        await products.DeleteAsync([Product], "test", CancellationToken.None);
        await Platform.WaitUntilProductsMatchAsync();

        await UnlikeAsync(visitor);
        await using var admin = Platform.Scenario.OpenAdmin();
        await Eventually.IsTrueAsync(() => admin.ProductHistory.AnyAsync(entry => entry.Likes == 101), "the removal is applied");
        await products.RestoreAsync([Product], "test", CancellationToken.None);
        await Platform.WaitUntilProductsMatchAsync();

        await using var main = Platform.Scenario.OpenMain();
        Assert.Equal((101, 1), (await CountAsync(), (await main.Products.SingleAsync()).Likes));
    }

    [Fact]
    public async Task Removals_are_dead_letters_of_Admin_and_are_replayed_to_their_own_queue()
    {
        var like = OutgoingEvents.ProductLiked(Product, null, DateTime.UtcNow);
        await DeliverAsync(like);
        await using var channel = await Platform.Scenario.OpenChannelAsync();
        await channel.SendAsync("admin.dead", new() { Type = "product_unliked", MessageId = "valid" }, Removal(like.MessageId).Body);
        await channel.SendAsync("admin.unlikes", "product_unliked", """{"id":1,"like":7}""", "invalid");
        await Eventually.GetAsync(() => channel.CountAsync("admin.dead"), count => count == 2);

        var report = await DeadLetterStore
            .Create(Platform.Scenario.Broker, new ConfigurationManager())
            .ReplayAsync("admin", _ => true, Eventually.Timeout, CancellationToken.None);

        Assert.Equal(
            [(ReplayOutcome.Succeeded, null), (ReplayOutcome.Failed, "'like' is missing or not a UUID.")],
            report.Letters.Select(letter => (letter.Outcome, letter.Reason))
        );
        Assert.Equal(100, await CountAsync());
    }

    [Fact]
    public async Task A_removal_arrives_although_its_binding_was_deleted()
    {
        var visitor = await LikeAsync();
        await WaitForCountAsync(101);
        await using var channel = await Platform.Scenario.OpenChannelAsync();
        await channel.QueueUnbindAsync(Topology.UnlikeQueue, Topology.UnlikeExchange, "#");

        await UnlikeAsync(visitor);

        await WaitForCountAsync(100);
    }

    private OutboxMessage Removal(Guid like) => OutgoingEvents.ProductUnliked(Product, like, DateTime.UtcNow);
}
