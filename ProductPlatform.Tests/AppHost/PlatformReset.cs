using Aspire.Hosting.Testing;
using ProductPlatform.Messaging.Contracts;
using RabbitMQ.Client;

namespace ProductPlatform.Tests.AppHost;

/// <summary>Gives each class of <see cref="PlatformTests"/> a healthy platform without products and messages.</summary>
public sealed class PlatformReset(PlatformFixture platform) : IAsyncLifetime
{
    public async Task InitializeAsync()
    {
        await platform.WaitUntilHealthyAsync();
        using var client = new PlatformClient(platform);
        await client.DeleteAllAsync();

        var broker = new Uri((await platform.App.GetConnectionStringAsync("messaging"))!);
        await using var connection = await new ConnectionFactory { Uri = broker }.CreateConnectionAsync();
        await using var channel = await connection.CreateChannelAsync();
        foreach (var queue in BrokerLayout.Platform.Queues)
            await channel.QueuePurgeAsync(queue);
    }

    public Task DisposeAsync() => Task.CompletedTask;
}
