using CliWrap.Exceptions;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Scenarios.Injection;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace ProductPlatform.Scenarios.Checking;

/// <summary>Finds the messages that are still in transit. A broker that doesn't answer counts as a backlog and doesn't end the check.</summary>
internal static class Backlog
{
    /// <summary>Returns the number of messages in each outbox and queue that has any, and collects the dead letters.</summary>
    internal static async Task<IReadOnlyDictionary<string, int>> CountAsync(Scenario scenario, Poison poison)
    {
        Dictionary<string, int> pending = new()
        {
            ["waiting in Admin's outbox"] = await Scenario.OutboxDepthAsync(scenario.OpenAdmin()),
            ["waiting in Main's outbox"] = await Scenario.OutboxDepthAsync(scenario.OpenMain()),
        };
        try
        {
            await using var channel = await scenario.OpenChannelAsync();
            foreach (var queue in Poison.Queues.Union(Topology.WorkerQueues(Topology.AdminQueue)))
                pending[$"waiting in the queue {queue}"] = (int)await channel.CountAsync(queue);
            await poison.CollectAsync(channel);
        }
        catch (Exception exception)
            when (exception is RabbitMQClientException or IOException or TimeoutException or OperationCanceledException)
        {
            // For example, the broker closes the connection that gets a message from a queue without a leader.
            pending[$"the queues can't be read ({exception.Message})"] = 1;
        }

        return pending.Where(place => place.Value > 0).ToDictionary();
    }

    /// <summary>Whether no queue has a message, including unacknowledged ones.</summary>
    /// <param name="control">Runs <c>rabbitmqctl</c>.</param>
    internal static async Task<bool> IsAcknowledgedAsync(Scenario scenario, Func<string[], Task<string>> control)
    {
        try
        {
            var virtualHost = new ConnectionFactory { Uri = new Uri(scenario.Broker) }.VirtualHost;
            var counts = await control(["list_queues", "-p", virtualHost, "--no-table-headers", "messages"]);
            var queues = counts.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
            return queues.Length > 0 && queues.All(count => count == "0");
        }
        catch (CommandExecutionException)
        {
            return false;
        }
    }
}
