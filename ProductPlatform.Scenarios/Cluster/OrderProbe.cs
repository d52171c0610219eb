using Microsoft.EntityFrameworkCore;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Receiving;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;

namespace ProductPlatform.Scenarios.Cluster;

/// <summary>
/// Checks the order of two events without a version: one that a consumer holds when its node is lost, and a later one. Each probe has its
/// own product, which exists only in Main.
/// </summary>
/// <param name="scenario">The primary, and a broker node that keeps running.</param>
internal sealed class OrderProbe(Scenario scenario)
{
    private const string Later = "later";

    private static readonly TimeSpan GiveUpAfter = TimeSpan.FromMinutes(3);

    private readonly int _product = Random.Shared.Next(1_000_000_000, int.MaxValue);
    private readonly List<Guid> _sent = [];

    /// <summary>Injects the fault while the consumer holds an event that it can't apply.</summary>
    internal async Task HoldEventDuringAsync(Func<Task> inject)
    {
        await using var channel = await scenario.OpenChannelAsync();
        await UpdateAsync(channel, "first");
        await WaitUntilAppliedAsync();

        await using var main = scenario.OpenMain();
        await using var transaction = await main.Database.BeginTransactionAsync();
        await main.Database.ExecuteSqlAsync($"SELECT id FROM product WHERE id = {_product} FOR UPDATE");
        await UpdateAsync(channel, "held");
        await Eventually.IsTrueAsync(async () => await channel.CountAsync(Topology.MainQueue) == 0, "the consumer has the event");
        await inject();
    }

    internal async Task SendLaterEventAsync()
    {
        await using var channel = await scenario.OpenChannelAsync();
        await UpdateAsync(channel, Later);
    }

    /// <summary>Waits for both events, and deletes the product.</summary>
    internal async Task<bool> IsInOrderAsync()
    {
        await WaitUntilAppliedAsync();
        await using var main = scenario.OpenMain();
        var title = await main.Products.Where(product => product.Id == _product).Select(product => product.Title).SingleAsync();

        await using var channel = await scenario.OpenChannelAsync();
        await SendAsync(channel, EventNames.ProductDeleted, $"{_product}");
        return title == Later;
    }

    private Task UpdateAsync(IChannel channel, string title) =>
        SendAsync(channel, EventNames.ProductUpdated, $$"""{"id":{{_product}},"title":"{{title}}","image":"i","likes":0}""");

    private Task SendAsync(IChannel channel, string type, string body)
    {
        _sent.Add(Guid.NewGuid());
        return channel.SendAsync(Topology.MainQueue, type, body, $"{_sent[^1]}").AsTask().WaitAsync(GiveUpAfter);
    }

    private Task WaitUntilAppliedAsync() =>
        Eventually.IsTrueAsync(
            async () =>
            {
                await using var main = scenario.OpenMain();
                return await main.Set<InboxMessage>().CountAsync(message => _sent.Contains(message.MessageId)) == _sent.Count;
            },
            "Main has applied the events without a version",
            GiveUpAfter,
            ClusterNode.PollInterval
        );
}
