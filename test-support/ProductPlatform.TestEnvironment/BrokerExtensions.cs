using System.Globalization;
using System.Text;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace ProductPlatform.TestEnvironment;

/// <summary>Extension methods that use the broker like an external client.</summary>
internal static class BrokerExtensions
{
    internal static async Task<uint> CountAsync(this IChannel channel, string queue) =>
        (await channel.QueueDeclarePassiveAsync(queue)).MessageCount;

    /// <summary>Runs a command of <c>rabbitmqctl</c> in the scenario's virtual host.</summary>
    internal static Task<string> ControlBrokerAsync(this Scenario scenario, string command, params string[] arguments) =>
        scenario.Servers.RabbitMqCtlAsync([command, "-p", new Uri(scenario.Broker).AbsolutePath[1..], .. arguments]);

    /// <summary>Creates an account with these permissions, and returns the setting with which a service uses it.</summary>
    internal static async Task<(string Key, string Value)> AddBrokerAccountAsync(
        this Scenario scenario,
        string configure,
        string write,
        string read
    )
    {
        var address = new UriBuilder(scenario.Broker) { UserName = $"user{Guid.NewGuid():n}", Password = $"{Guid.NewGuid():n}" };
        await scenario.Servers.RabbitMqCtlAsync("add_user", address.UserName, address.Password);
        await scenario.ControlBrokerAsync("set_permissions", address.UserName, configure, write, read);
        return ("ConnectionStrings:messaging", address.Uri.AbsoluteUri);
    }

    /// <summary>Closes the connections with this client name in the scenario's virtual host.</summary>
    internal static Task<string> CloseConnectionsAsync(this Scenario scenario, string client) =>
        scenario.Servers.RabbitMqCtlAsync(
            "eval",
            $$"""[rabbit_networking:close_connection(P, "test") || [{pid, P}, {client_properties, C}, {vhost, V}] <- rabbit_networking:connection_info_all([pid, client_properties, vhost]), V =:= <<"{{new Uri(scenario.Broker).AbsolutePath[1..]}}">>, lists:member({<<"connection_name">>, longstr, <<"{{client}}">>}, C)]."""
        );

    /// <summary>Waits until the platform has declared the queue and it is available.</summary>
    internal static Task WaitForQueueAsync(this Scenario scenario, string queue) =>
        Eventually.IsTrueAsync(
            () => TryAsync(scenario, channel => channel.BasicGetAsync(queue, autoAck: false)),
            $"queue {queue} is available"
        );

    /// <summary>Waits until a queue has this number of messages, including unacknowledged ones.</summary>
    internal static Task WaitForMessageCountAsync(this Scenario scenario, string queue, int count) =>
        Eventually.IsTrueAsync(
            async () => await scenario.CountMessagesAsync(queue) == count,
            $"all messages of {queue} but {count} are acknowledged",
            pause: TimeSpan.FromMilliseconds(500)
        );

    /// <summary>
    /// Returns the number of messages in quorum queues, including unacknowledged ones. It queries the queue processes, because the numbers
    /// of <c>list_queues</c> can be five seconds old.
    /// </summary>
    internal static async Task<int> CountMessagesAsync(this Scenario scenario, params IEnumerable<string> queues)
    {
        var host = new Uri(scenario.Broker).AbsolutePath[1..];
        var names = string.Join(", ", queues.Select(queue => $"<<\"{queue}\">>"));
        var count = await scenario.Servers.RabbitMqCtlAsync(
            "eval",
            $$"""
            lists:sum([begin
                {ok, Q} = rabbit_amqqueue:lookup(rabbit_misc:r(<<"{{host}}">>, queue, Name)),
                {ok, {_, Messages}, _} = ra:local_query(amqqueue:get_pid(Q), fun rabbit_fifo:query_messages_total/1),
                Messages
            end || Name <- [{{names}}]]).
            """
        );
        return int.Parse(count, CultureInfo.InvariantCulture);
    }

    internal static async Task<List<BasicGetResult>> TakeAsync(this Scenario scenario, string queue, int count)
    {
        List<BasicGetResult> messages = [];
        await Eventually.IsTrueAsync(
            async () =>
            {
                await TryAsync(scenario, async channel =>
                {
                    while (messages.Count < count && await channel.BasicGetAsync(queue, autoAck: true) is { } message)
                        messages.Add(message);
                });
                return messages.Count >= count;
            },
            $"{count} messages in {queue}"
        );
        return messages;
    }

    /// <summary>
    /// Returns false if the queue doesn't exist or is not ready. A get from a quorum queue whose process has not started closes the
    /// connection with the error 541, so this uses a separate connection.
    /// </summary>
    private static async Task<bool> TryAsync(Scenario scenario, Func<IChannel, Task> get)
    {
        try
        {
            await using var channel = await scenario.OpenIsolatedChannelAsync();
            await get(channel);
            return true;
        }
        catch (OperationInterruptedException exception)
            when (exception.ShutdownReason?.ReplyCode is Constants.NotFound or Constants.InternalError)
        {
            return false;
        }
    }

    /// <summary>Publishes directly to a queue and waits for the confirmation.</summary>
    internal static ValueTask SendAsync(
        this IChannel channel,
        string queue,
        string? type,
        string body,
        string? messageId = null,
        Dictionary<string, object?>? headers = null
    ) =>
        channel.SendAsync(
            queue,
            new BasicProperties
            {
                Type = type,
                MessageId = messageId,
                Headers = headers,
            },
            Encoding.UTF8.GetBytes(body)
        );

    internal static async ValueTask SendAsync(this IChannel channel, string queue, BasicProperties properties, byte[] body)
    {
        while (true)
        {
            try
            {
                await channel.BasicPublishAsync("", queue, mandatory: true, properties, body);
                return;
            }
            catch (PublishException refused) when (!refused.IsReturn)
            {
                // A quorum queue rejects messages while it elects a leader. Publish again, as the relay does.
            }
        }
    }
}
