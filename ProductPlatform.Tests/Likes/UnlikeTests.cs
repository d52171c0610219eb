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
