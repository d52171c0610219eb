using System.Collections.Concurrent;
using System.Text;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace ProductPlatform.Scenarios.Injection;

/// <summary>Sends invalid messages and collects them from the dead-letter queues.</summary>
internal sealed class Poison(Scenario scenario)
{
    /// <summary>The services reject messages of more than 64 KiB (IncomingMessage).</summary>
    private const int LargeBytes = 8 * 1024 * 1024;
    private const int LargePerQueue = 2;

    private static readonly string[] Bodies =
    [
        "",
        "{",
        "null",
        "\"x\"",
        "{\"id\":-1}",
        "[1,2",
        "1e400",
        "{\"id\":1,\"title\":5,\"image\":null}",
        "\0\u0001",
    ];

    /// <summary>The IDs of the sent messages, with or without a confirmation.</summary>
    private readonly ConcurrentDictionary<string, bool> _attempted = new();

    private readonly ConcurrentDictionary<string, bool> _confirmed = new();
    private readonly ConcurrentDictionary<string, bool> _large = new();
    private readonly Dictionary<string, int> _dead = [];

    internal static IReadOnlyList<string> Queues { get; } = ["main", "admin"];

    /// <summary>The number of confirmed messages.</summary>
    internal int Sent => _confirmed.Count;

    /// <summary>The number of messages of 8 MB that the broker rejected because of its own limit.</summary>
    internal int Refused { get; private set; }

    /// <summary>The number of confirmed messages that are not in the dead-letter queues.</summary>
    internal int Missing => _confirmed.Keys.Count(id => !_dead.ContainsKey(id));

    /// <summary>The number of messages of 8 MB that are in the dead-letter queues more than once.</summary>
    internal int Double => _large.Keys.Count(id => _dead.GetValueOrDefault(id) > 1);

    /// <summary>The number of dead letters that were valid messages.</summary>
    internal int Unexpected => _dead.Keys.Count(id => !_attempted.ContainsKey(id));

    internal static bool IsLarge(BasicGetResult message) => message.Body.Length >= LargeBytes;

    internal async Task SendAsync(IChannel channel, string queue, Random random)
    {
        var properties = Properties(queue);
        if (random.Next(4) == 0)
            properties.Type = "unknown";
        if (random.Next(2) == 0)
            properties.Timestamp = OddTimestamps.Next(random);
        await channel
            .SendAsync(queue, properties, Encoding.UTF8.GetBytes(Bodies[random.Next(Bodies.Length)]))
            .AsTask()
            .WaitAsync(TimeSpan.FromSeconds(10));
        _confirmed[properties.MessageId!] = true;
    }

    internal async Task SendLargeAsync()
    {
        foreach (var queue in Queues.SelectMany(queue => Enumerable.Repeat(queue, LargePerQueue)))
        {
            var properties = Properties(queue);
            _large[properties.MessageId!] = true;
            await using var channel = await scenario.OpenChannelAsync();
            try
            {
                await channel.SendAsync(queue, properties, new byte[LargeBytes]);
                _confirmed[properties.MessageId!] = true;
            }
            catch (OperationInterruptedException refused) when (refused.ShutdownReason?.ReplyCode == Constants.PreconditionFailed)
            {
                Refused++;
            }
        }
    }

    /// <summary>Whether all accepted messages of 8 MB are dead letters.</summary>
    internal async Task<bool> AreLargeDeadLetteredAsync()
    {
        await using var channel = await scenario.OpenChannelAsync();
        await CollectAsync(channel);
        return _large.Keys.Where(_confirmed.ContainsKey).All(_dead.ContainsKey);
    }

    /// <summary>Removes all messages from the dead-letter queues and records them.</summary>
    internal async Task CollectAsync(IChannel channel)
    {
        foreach (var queue in Queues)
        {
            while (await channel.BasicGetAsync($"{queue}.dead", autoAck: true) is { } message)
            {
                var id = message.BasicProperties.MessageId ?? "";
                _dead[id] = _dead.GetValueOrDefault(id) + 1;
            }
        }
    }

    private BasicProperties Properties(string queue)
    {
        var id = Guid.NewGuid().ToString();
        _attempted[id] = true;
        return new BasicProperties
        {
            Type = queue == "main" ? "product_created" : "product_liked",
            MessageId = id,
            DeliveryMode = DeliveryModes.Persistent,
        };
    }
}
