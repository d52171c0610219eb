using ProductPlatform.Messaging.Connection;
using ProductPlatform.Testing;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>Declares the platform's queues and exchanges, so that a test doesn't have to wait for them.</summary>
internal static class TopologyExtensions
{
    internal static async Task DeclareTopologyAsync(this Scenario scenario)
    {
        await using var channel = await scenario.OpenChannelAsync();
        await TopologyDeclaration.DeclareAsync(scenario.Connection, new MessagingOptions(), CancellationToken.None);
    }
}
