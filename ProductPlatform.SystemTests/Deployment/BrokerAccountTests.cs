using System.Text.Json;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Deployment;

/// <summary>
/// Tests <c>deploy/messaging/definitions.json</c>, from which <c>deploy/make-secrets</c> creates the accounts of the broker in Compose.
/// </summary>
public sealed class BrokerAccountTests
{
    [Theory]
    [InlineData("main", Topology.LikeExchange, Topology.ProductExchange, Topology.MainQueue, Topology.AdminQueue)]
    [InlineData("admin", Topology.ProductExchange, Topology.LikeExchange, Topology.AdminQueue, Topology.MainQueue)]
    public async Task An_account_can_declare_all_queues_but_cannot_use_the_events_of_the_other_service(
        string account,
        string exchange,
        string otherExchange,
        string queue,
        string otherQueue
    )
    {
        using var definitions = JsonDocument.Parse(
            await File.ReadAllTextAsync(Path.Combine(Repository.Root, "deploy", "messaging", "definitions.json"))
        );
        var permission = definitions
            .RootElement.GetProperty("permissions")
            .EnumerateArray()
            .Single(row => row.GetProperty("user").GetString() == account);
        string Pattern(string name) => permission.GetProperty(name).GetString()!;
        string[] queues = [queue, Topology.DeadQueue(queue), otherQueue, Topology.DeadQueue(otherQueue)];

        Assert.All([.. queues, exchange, otherExchange, Topology.DeadLetterExchange, $"{Topology.ReplayQueuePrefix}1"], name =>
            Assert.Matches(Pattern("configure"), name)
        );
        Assert.All([.. queues, exchange, Topology.DeadLetterExchange, "amq.default"], name => Assert.Matches(Pattern("write"), name));
        Assert.DoesNotMatch(Pattern("write"), otherExchange);
        Assert.All([queue, Topology.DeadQueue(queue), exchange, otherExchange], name => Assert.Matches(Pattern("read"), name));
        Assert.DoesNotMatch(Pattern("read"), otherQueue);
    }
}
