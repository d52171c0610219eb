using Admin.Data.Products;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.DeadLetters;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;

namespace ProductPlatform.SystemTests.Fixtures;

/// <summary>Runs Admin's worker with one product, and gives access to its dead letters.</summary>
internal sealed class DeadLetterScenario : IAsyncDisposable
{
    internal const string Queue = Topology.AdminQueue;

    private DeadLetterScenario(Scenario scenario) => (Scenario, Box) = (scenario, CreateStore(scenario));

    internal Scenario Scenario { get; }

    internal DeadLetterStore Box { get; }

    internal IHost Worker { get; private set; } = null!;

    internal IChannel Channel { get; private set; } = null!;

    internal int Product { get; private set; }

    internal static async Task<DeadLetterScenario> StartAsync()
    {
        var dead = new DeadLetterScenario(await Scenario.CreateAsync());
        await using (var db = dead.Scenario.OpenAdmin())
        {
            var product = new Product { Title = "t", Image = "i" };
            db.Products.Add(product);
            await db.SaveChangesAsync();
            dead.Product = product.Id;
        }

        dead.Worker = await dead.Scenario.StartAdminWorkerAsync();
        await dead.Scenario.WaitForQueueAsync("admin.dead");
        dead.Channel = await dead.Scenario.OpenChannelAsync();
        return dead;
    }

    public ValueTask DisposeAsync() => Scenario.DisposeAsync();

    /// <summary>Returns the dead-letter store of another operator.</summary>
    internal DeadLetterStore NewStore() => CreateStore(Scenario);

    internal Task<DeadLetterSession> OpenSessionAsync(CancellationToken cancellationToken) =>
        DeadLetterSession.OpenAsync(NewConnector(), Queue, TimeProvider.System, cancellationToken);

    internal QueueDepth NewQueueDepth(TimeProvider? time = null) => new(NewConnector(), time ?? TimeProvider.System);

    private BrokerConnector NewConnector() => BrokerConnector.Create(Scenario.Broker, new ConfigurationBuilder().Build());

    /// <summary>Adds a like to the dead-letter queue. The like is valid, as after the cause of its failure is fixed.</summary>
    internal ValueTask AddDeadLetterAsync(string? messageId) =>
        Channel.SendAsync(
            "admin.dead",
            "product_liked",
            $"{Product}",
            messageId,
            new Dictionary<string, object?>
            {
                ["x-reason"] = "a fault that is repaired by now",
                ["x-first-failure"] = "2026-01-01T00:00:00.0000000+00:00",
                ["x-last-failure"] = "2026-01-01T00:00:01.0000000+00:00",
                ["x-original-exchange"] = "product_liked",
                ["x-original-routing-key"] = "product_liked",
            }
        );

    internal Task WaitForDeadLettersAsync(uint count) =>
        Eventually.IsTrueAsync(async () => await Channel.CountAsync("admin.dead") == count, $"{count} messages are dead letters");

    private static DeadLetterStore CreateStore(Scenario scenario) =>
        DeadLetterStore.Create(scenario.Broker, new ConfigurationBuilder().Build());
}
