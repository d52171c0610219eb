using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace ProductPlatform.Scenarios.Injection;

/// <summary>
/// Takes messages from the queues and publishes each one twice, in random order and some with an invalid timestamp. It also publishes
/// invalid messages.
/// </summary>
internal sealed class Tamperer(Scenario scenario, ChaosOptions options)
{
    private int _duplicated;
    private int _retimed;
    private int _returned;

    internal Poison Poison { get; } = new(scenario);

    /// <summary>The number of changed messages by kind of change.</summary>
    internal IReadOnlyDictionary<string, int> Counts =>
        new Dictionary<string, int>
        {
            ["messages duplicated and shuffled"] = _duplicated,
            ["messages with an invalid timestamp"] = _retimed,
            ["messages requeued"] = _returned,
        };

    internal async Task RunAsync(CancellationToken stopping)
    {
        var random = options.RandomFor("tamperer");
        while (!stopping.IsCancellationRequested)
        {
            try
            {
                await using var channel = await scenario.OpenChannelAsync();
                while (!stopping.IsCancellationRequested)
                {
                    var queue = Poison.Queues[random.Next(2)];
                    await ShuffleAsync(channel, queue, random);
                    await ShuffleAsync(channel, Topology.UnlikeQueue, random);
                    await ShuffleAsync(channel, Topology.VisitQueue, random);
                    await ShuffleAsync(channel, Topology.ArrivalQueue, random);
                    await Poison.SendAsync(channel, queue, random);
                    await Task.Delay(random.Next(250), CancellationToken.None);
                }
            }
            catch (Exception failure)
                when (failure
                        is RabbitMQClientException
                            or IOException
                            or TimeoutException
                            or ObjectDisposedException
                            or OperationCanceledException
                )
            {
                // The broker is unavailable. It returns the unacknowledged messages to the queue.
                await Task.Delay(random.Next(90), CancellationToken.None);
            }
        }
    }

    private async Task ShuffleAsync(IChannel channel, string queue, Random random)
    {
        List<BasicGetResult> taken = [];
        List<BasicGetResult> kept = [];
        while (taken.Count + kept.Count < 20 && await channel.BasicGetAsync(queue, autoAck: false) is { } message)
            (message.BasicProperties.IsMessageIdPresent() && !Poison.IsLarge(message) ? taken : kept).Add(message);
        foreach (var message in taken.Concat(taken).OrderBy(_ => random.Next()))
        {
            var properties = new BasicProperties(message.BasicProperties);
            if (random.Next(4) == 0)
            {
                properties.Timestamp = OddTimestamps.Next(random);
                _retimed++;
            }

            await channel.SendAsync(queue, properties, message.Body.ToArray()).AsTask().WaitAsync(TimeSpan.FromSeconds(10));
        }

        foreach (var message in taken)
            await channel.BasicAckAsync(message.DeliveryTag, multiple: false);
        _duplicated += taken.Count;

        // Don't duplicate messages without an ID, because the consumer can't recognize the duplicate, or large messages, because each must
        // become one dead letter.
        foreach (var message in kept)
            await channel.BasicNackAsync(message.DeliveryTag, multiple: false, requeue: true);
        _returned += kept.Count;
    }
}
