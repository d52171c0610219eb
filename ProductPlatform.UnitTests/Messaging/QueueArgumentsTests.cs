using System.Text;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Options;
using ProductPlatform.Messaging.Connection;

namespace ProductPlatform.UnitTests.Messaging;

/// <summary>Tests the arguments for brokers that drop messages after a number of deliveries.</summary>
public sealed class QueueArgumentsTests
{
    [Theory]
    [InlineData("4.0.0", true)]
    [InlineData("4.3.1-rc.2", true)]
    [InlineData("4.1.0+14.g1234", true)]
    [InlineData("3.13.7", false)]
    [InlineData("3.10.8", false)]
    [InlineData("", false)]
    public void A_quorum_queue_has_no_delivery_limit_if_the_broker_has_a_default_limit(string version, bool expected)
    {
        var broker = QueueArguments.GetBrokerVersion(new Dictionary<string, object?> { ["version"] = Encoding.UTF8.GetBytes(version) });

        var queue = Assert.Single(QueueArguments.ForSharedQueue(new MessagingOptions(), broker));
        var deadQueue = Assert.Single(QueueArguments.ForOwnQueue(new MessagingOptions(), broker));

        Assert.Equal(deadQueue, queue);
        Assert.Equal("quorum", queue["x-queue-type"]);
        Assert.Equal(expected, queue.TryGetValue("x-delivery-limit", out var limit) && limit is -1);
    }

    [Fact]
    public void With_a_policy_live_queues_are_declared_without_a_delivery_limit()
    {
        var options = new MessagingOptions { DeliveryLimitPolicy = true };

        var live = QueueArguments.ForSharedQueue(options, new Version(4, 3));
        var dead = QueueArguments.ForOwnQueue(options, new Version(4, 3));

        Assert.Equal([false, true], live.Select(arguments => arguments.ContainsKey("x-delivery-limit")));
        Assert.Equal([true, false], dead.Select(arguments => arguments.ContainsKey("x-delivery-limit")));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_health_shows_queues_that_may_drop_messages(bool drops)
    {
        var status = new BrokerStatus();
        status.Update(["main"], ["main"], drops);

        var health = await new QueueHealthCheck(
            status,
            new ConsumerWatch(Options.Create(new MessagingOptions()), TimeProvider.System)
        ).CheckHealthAsync(new HealthCheckContext());

        Assert.Equal(HealthStatus.Degraded, health.Status);
        Assert.Contains("main", health.Description, StringComparison.Ordinal);
        Assert.Equal(
            drops,
            health.Description!.Contains("drops a message of a quorum queue after 20 deliveries", StringComparison.Ordinal)
        );
    }
}
