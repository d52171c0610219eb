using System.Collections.Concurrent;
using System.Text;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;
using RabbitMQ.Client.Exceptions;

namespace ProductPlatform.Scenarios.Losses;

/// <summary>Another program with its own queue. Because of its bindings, the broker confirms events that reach no queue of the platform.</summary>
internal sealed class SecondConsumer(Scenario scenario) : IAsyncDisposable
{
    private const string Queue = "second-consumer";

    private readonly ConcurrentDictionary<string, int> _markedEvents = new();
    private IConnection? _connection;
    private int _received;

    internal int Received => _received;

    /// <summary>The number of repeated product events of <see cref="MarkedChanges"/>. No fault interrupts their confirmation.</summary>
    internal int Copies => _markedEvents.Values.Sum(count => count - 1);

    /// <summary>Starts to consume. On a new broker, it waits until the platform has declared the exchanges.</summary>
    internal Task ConnectAsync() =>
        Eventually.IsTrueAsync(
            TryConnectAsync,
            "the platform has declared its exchanges",
            TimeSpan.FromMinutes(3),
            TimeSpan.FromSeconds(1)
        );

    public ValueTask DisposeAsync() => _connection?.DisposeAsync() ?? ValueTask.CompletedTask;

    private async Task<bool> TryConnectAsync()
    {
        await DisposeAsync();
        _connection = await new ConnectionFactory
        {
            Uri = new Uri(scenario.Broker),
            AutomaticRecoveryEnabled = false,
        }.CreateConnectionAsync();
        var channel = await _connection.CreateChannelAsync();
        await channel.QueueDeclareAsync(Queue, durable: true, exclusive: false, autoDelete: false);
        try
        {
            foreach (var binding in LossFaults.Bindings)
                await channel.QueueBindAsync(Queue, binding.Exchange, "#");
        }
        catch (OperationInterruptedException exception) when (exception.ShutdownReason?.ReplyCode == Constants.NotFound)
        {
            return false;
        }

        var consumer = new AsyncEventingBasicConsumer(channel);
        consumer.ReceivedAsync += RecordAsync;
        await channel.BasicConsumeAsync(Queue, autoAck: true, consumer);
        return true;
    }

    private Task RecordAsync(object sender, BasicDeliverEventArgs message)
    {
        Interlocked.Increment(ref _received);
        var body = Encoding.UTF8.GetString(message.Body.Span);
        if (message.Exchange == Topology.ProductExchange && body.Contains(MarkedChanges.Prefix, StringComparison.Ordinal))
            _markedEvents.AddOrUpdate(body, 1, (_, count) => count + 1);
        return Task.CompletedTask;
    }
}
