using Microsoft.EntityFrameworkCore;
using ProductPlatform.Messaging.Publishing;

namespace ProductPlatform.SystemTests.Likes;

/// <summary>Tests removals of likes that arrive in any order, or after the retention of the inbox.</summary>
public sealed class UnlikeOrderTests : UnlikeScenario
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

    private OutboxMessage Removal(Guid like) => OutgoingEvents.ProductUnliked(Product, like, DateTime.UtcNow);
}
