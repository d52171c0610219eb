using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Operations;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Deployment;

public sealed class BrokerPolicyTests
{
    [Theory]
    [InlineData(QueueKind.Quorum)]
    [InlineData(QueueKind.Classic)]
    public async Task Every_queue_refuses_messages_when_it_is_full(QueueKind kind)
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var channel = await scenario.OpenChannelAsync();
        await TopologyDeclaration.DeclareAsync(
            scenario.Connection,
            BrokerLayout.Platform,
            new MessagingOptions { QueueType = kind },
            CancellationToken.None
        );

        foreach (var arguments in BrokerPolicies.CreateCommands(new Uri(scenario.Broker).AbsolutePath[1..]))
            await scenario.Servers.RabbitMqCtlAsync(arguments);

        // list_queues of RabbitMQ 3.10 shows only the name of a policy.
        var refusing = BrokerPolicies.Read("/").Where(policy => (string?)policy!["definition"]!["overflow"] == "reject-publish");
        var names = refusing.Select(policy => $"{policy!["name"]}").ToHashSet();
        var policies = await scenario.ControlBrokerAsync("list_queues", "policy");
        Assert.Equal(BrokerLayout.Platform.Queues.Count, policies.Split('\n').Count(names.Contains));
    }

    [Fact]
    public async Task The_native_broker_starts_with_the_policies()
    {
        Requires.NativeServers();
        var rows = await (await ServerPair.SharedAsync()).RabbitMqCtlAsync("list_policies");

        Assert.All(BrokerPolicies.Read("/"), policy =>
            Assert.Contains(policy!["definition"]!.ToJsonString(), rows, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Kubernetes_has_the_same_policies() =>
        Assert.Equal(
            ReadLines("deploy/messaging/policies.json"),
            ReadLines("deploy/kubernetes/base/shared/policies.yaml").SkipWhile(line => line != "{")
        );

    [Fact]
    public void The_manual_sets_the_same_policies() =>
        Assert.Equal(
            BrokerPolicies.CreateCommands("/").Select(arguments => $"rabbitmqctl {string.Join(' ', arguments)}"),
            ReadLines("docs/deploy/servers.md")
                .Where(line => line.StartsWith("rabbitmqctl set_policy", StringComparison.Ordinal))
                .Select(line => line.Replace("'", "", StringComparison.Ordinal))
        );

    private static IEnumerable<string> ReadLines(string file) =>
        File.ReadLines(Path.Combine(Repository.Root, file)).Select(line => line.Trim());
}
