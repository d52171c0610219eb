using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>Tests that events are published after a relay has lost its connections or has stopped.</summary>
public sealed class RelayHandoverTests : IAsyncLifetime
{
    private Scenario _scenario = null!;

    public async Task InitializeAsync() => _scenario = await Scenario.CreateAsync();

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public async Task Only_one_of_two_relays_publishes_and_the_other_one_takes_over()
    {
        // Use small batches. If both relays published, they would conflict, although the standby checks its lock only once a second.
        (string, string)[] settings = [("Messaging:RelayBatchSize", "1")];
        var first = await _scenario.StartAdminApiAsync(settings);
        await _scenario.StartAdminApiAsync(settings);
        await _scenario.DeclareTopologyAsync();
        const int Count = 600;
        await AddRowsAsync(Count);

        await using var channel = await _scenario.OpenChannelAsync();
        var messages = await _scenario.TakeAsync("main", Count);
        await Eventually.IsTrueAsync(async () => await Scenario.OutboxDepthAsync(_scenario.OpenAdmin()) == 0, "the outbox is empty");
        Assert.Equal(0u, await channel.CountAsync("main"));
        Assert.Equal(Count, messages.Select(message => message.BasicProperties.MessageId).Distinct().Count());

        await first.StopAsync();
        await AddRowsAsync(10);
        await _scenario.TakeAsync("main", 10);
    }

    [Fact]
    public async Task A_relay_reconnects_after_its_connections_were_closed()
    {
        var api = await _scenario.StartAdminApiAsync();
        await _scenario.DeclareTopologyAsync();
        for (var round = 0; round < 3; round++)
        {
            await _scenario.CloseConnectionsAsync("admin.api publisher");
            await CreateProductAsync(api, "again");
        }

        var messages = await _scenario.TakeAsync("main", 3);
        Assert.Equal(3, messages.Select(message => message.BasicProperties.MessageId).Distinct().Count());
    }

    private async Task AddRowsAsync(int count)
    {
        await using var db = _scenario.OpenAdmin();
        db.Outbox.AddRange(Enumerable.Range(1, count).Select(id => OutgoingEvents.ProductDeleted(id, 2, DateTime.UtcNow)));
        await db.SaveChangesAsync();
    }

    private static async Task CreateProductAsync(IHost api, string title)
    {
        await using var scope = api.Services.CreateAsyncScope();
        await scope.ServiceProvider.GetRequiredService<ProductStore>().CreateAsync(new(title, "i"), 0, "test", CancellationToken.None);
    }
}
