using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>Declares the platform's queues and exchanges, so that a test doesn't have to wait for them.</summary>
internal static class TopologyExtensions
{
    internal static async Task DeclareTopologyAsync(this Scenario scenario)
    {
        await using var channel = await scenario.OpenChannelAsync();
        await TopologyDeclaration.DeclareAsync(scenario.Connection, BrokerLayout.Platform, new MessagingOptions(), CancellationToken.None);
    }

    /// <param name="broker">The URI of a virtual host.</param>
    internal static async Task DeclareAsync(string broker)
    {
        await using var connection = await new ConnectionFactory { Uri = new Uri(broker) }.CreateConnectionAsync();
        await TopologyDeclaration.DeclareAsync(connection, BrokerLayout.Platform, new MessagingOptions(), CancellationToken.None);
    }
}
