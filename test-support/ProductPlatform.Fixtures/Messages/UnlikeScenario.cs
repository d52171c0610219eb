using Main.Data.Likes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Fixtures.Hosts;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Messages;

/// <summary>A platform with one product that has 100 initial likes.</summary>
public abstract class UnlikeScenario : IAsyncLifetime
{
    private protected FullPlatform Platform { get; private set; } = null!;

    private protected int Product { get; private set; }

    private LikeStore Store => Platform.MainApi.Services.GetRequiredService<LikeStore>();

    public async Task InitializeAsync()
    {
        Platform = await FullPlatform.StartAsync();
        Product = await Platform.CreateProductAsync("liked", likes: 100);
        await Platform.WaitUntilProductsMatchAsync();
    }

    public async Task DisposeAsync() => await Platform.DisposeAsync();

    /// <returns>A new visitor who likes the product.</returns>
    private protected async Task<Guid> LikeAsync()
    {
        var visitor = Guid.NewGuid();
        Assert.Equal(LikeOutcome.Liked, (await Store.LikeAsync(Product, visitor, CancellationToken.None)).Outcome);
        return visitor;
    }

    private protected async Task UnlikeAsync(Guid visitor) =>
        Assert.Equal(LikeOutcome.Unliked, (await Store.UnlikeAsync(Product, visitor, CancellationToken.None)).Outcome);

    /// <summary>Sends events to their queues and waits until the worker has acknowledged them.</summary>
    private protected async Task DeliverAsync(params IEnumerable<OutboxMessage> messages)
    {
        await using var channel = await Platform.Scenario.OpenChannelAsync();
        HashSet<string> queues = [];
        foreach (var message in messages)
        {
            var queue = message.Type == EventNames.ProductLiked ? Topology.AdminQueue : Topology.UnlikeQueue;
            await channel.SendAsync(queue, new() { Type = message.Type, MessageId = $"{message.MessageId}" }, message.Body);
            queues.Add(queue);
        }

        foreach (var queue in queues)
            await Platform.Scenario.WaitForMessageCountAsync(queue, 0);
    }

    private protected async Task<int> CountAsync()
    {
        await using var db = Platform.Scenario.OpenAdmin();
        return (int)(await db.Products.SingleAsync()).Likes;
    }

    private protected Task WaitForCountAsync(int expected) => Eventually.GetAsync(CountAsync, count => count == expected);
}
