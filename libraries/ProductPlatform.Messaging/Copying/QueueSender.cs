using ProductPlatform.Messaging.Publishing;
using ProductPlatform.Messaging.Receiving;

namespace ProductPlatform.Messaging.Copying;

/// <summary>Sends events directly to a queue of this service. It connects on first use, because most rounds have nothing to send.</summary>
internal sealed class QueueSender(
    BrokerConnector connector,
    IHostEnvironment environment,
    IOptions<MessagingOptions> options,
    MessagingMetrics metrics
) : IAsyncDisposable
{
    private IConnection? _connection;
    private IChannel? _channel;

    /// <summary>Afterward, the queue has each new event of its exchange.</summary>
    internal async Task DeclareAsync(Subscription queue, CancellationToken cancellationToken) =>
        await TopologyDeclaration.DeclareAsync(await ConnectAsync(cancellationToken), queue.Layout, options.Value, cancellationToken);

    /// <exception cref="BrokerUnavailableException">The queue may lack some of the events.</exception>
    internal async Task SendAsync(Subscription queue, IReadOnlyList<OutboxMessage> events, CancellationToken cancellationToken)
    {
        var confirms = new CreateChannelOptions(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true);
        _channel ??= await (await ConnectAsync(cancellationToken)).CreateChannelAsync(confirms, cancellationToken);
        var publisher = new OutboxPublisher(_channel, keepsWaiting: () => false, environment.ApplicationName, options.Value, metrics);
        var outcomes = await publisher.PublishAsync(events, new QueueBinding(queue.Name, Exchange: "", queue.Name));
        if (!Array.TrueForAll(outcomes, outcome => outcome.Confirmed))
        {
            throw new BrokerUnavailableException(
                $"The queue '{queue.Name}' doesn't take the events. It must exist and have room, and the broker account must be allowed to write to amq.default.",
                publisher.Problem
            );
        }
    }

    public ValueTask DisposeAsync() => _connection?.CloseWithTimeoutAsync() ?? ValueTask.CompletedTask;

    private async Task<IConnection> ConnectAsync(CancellationToken cancellationToken) =>
        _connection ??= await connector.ConnectAsync($"{environment.ApplicationName} catalogue".ToLowerInvariant(), cancellationToken);
}
