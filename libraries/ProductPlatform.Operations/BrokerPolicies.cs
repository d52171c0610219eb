using System.Text.Json.Nodes;

namespace ProductPlatform.Operations;

/// <summary>
/// The policies in <c>deploy/messaging/policies.json</c>. The second one is for classic queues, to which the broker doesn't apply a policy
/// with a delivery limit.
/// </summary>
public static class BrokerPolicies
{
    /// <summary>Returns the member <c>policies</c> of a file with definitions.</summary>
    public static JsonArray Read(string virtualHost)
    {
        using var file = typeof(BrokerPolicies).Assembly.GetManifestResourceStream("policies")!;
        var policies = JsonNode.Parse(file)!["policies"]!.AsArray();
        foreach (var policy in policies)
            policy!["vhost"] = virtualHost;
        return policies;
    }

    /// <summary>Returns the arguments of <c>rabbitmqctl</c> for each policy.</summary>
    public static IEnumerable<string[]> CreateCommands(string virtualHost) =>
        Read(virtualHost)
            .Select(policy =>
                new[]
                {
                    "set_policy",
                    $"--vhost={virtualHost}",
                    $"--apply-to={policy!["apply-to"]}",
                    $"--priority={policy["priority"]}",
                    $"{policy["name"]}",
                    $"{policy["pattern"]}",
                    policy["definition"]!.ToJsonString(),
                }
            );
}
