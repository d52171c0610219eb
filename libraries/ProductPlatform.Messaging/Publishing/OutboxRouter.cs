namespace ProductPlatform.Messaging.Publishing;

/// <summary>
/// Publishes new events to their exchanges, and refused events only to the platform's queue. Through the exchange, one full queue would
/// cause endless copies in all others.
/// </summary>
internal sealed partial class OutboxRouter(BrokerSession session, Func<IChannel, OutboxPublisher> createPublisher, ILogger logger)
    : IAsyncDisposable
{
    private IChannel? _channel;
    private RepeatRoute _route;

    /// <summary>The routes for refused events. If the broker account may not use one, the next applies until the session ends.</summary>
    private enum RepeatRoute
    {
        DefaultExchange,
        RepeatExchange,
        None,
    }

    /// <inheritdoc cref="OutboxPublisher.Problem"/>
    internal Exception? Problem { get; private set; }

    /// <summary>Opens the channel for new events. Do it before taking the lock, which a silent broker would otherwise hold up.</summary>
    internal async Task OpenAsync(CancellationToken cancellationToken) => _channel = await OpenChannelAsync(cancellationToken);

    /// <summary>Whether an event of this exchange is sent only to the platform's queue after this refusal.</summary>
    internal bool RepeatsDirectly(string exchange, string? refusal) =>
        refusal is Refusals.ByAnyQueue or Refusals.ByOwnQueue && _route != RepeatRoute.None && Topology.FindQueue(exchange) is not null;

    /// <summary>Publishes messages and waits for their outcomes, which are returned in the order of the messages.</summary>
    internal async Task<PublishOutcome[]> PublishAsync(IReadOnlyList<OutboxMessage> messages)
    {
        Dictionary<long, PublishOutcome> outcomes = new(messages.Count);
        var groups = messages.ToLookup(message =>
            RepeatsDirectly(message.Exchange, message.LastError) ? Topology.FindQueue(message.Exchange) : null
        );
        try
        {
            foreach (var group in groups.TakeWhile(_ => Problem is null))
            {
                var results = group.Key is { } queue ? await RepeatAsync([.. group], queue) : await PublishToExchangesAsync([.. group]);
                foreach (var (message, outcome) in group.Zip(results))
                    outcomes[message.Id] = outcome;
            }
        }
        catch (Exception exception)
        {
            // Catch everything: the relay must still delete the events that were confirmed.
            Problem = exception;
        }

        return [.. messages.Select(message => outcomes.GetValueOrDefault(message.Id))];
    }

    public ValueTask DisposeAsync() => CloseChannelAsync();

    private async Task<PublishOutcome[]> PublishToExchangesAsync(IReadOnlyList<OutboxMessage> messages)
    {
        _channel ??= await OpenChannelAsync(session.Lost);
        var publisher = createPublisher(_channel);
        var outcomes = await publisher.PublishAsync(messages);
        Problem = publisher.Problem;

        // A channel remembers that a quorum queue is full, and can continue to refuse after the limit was removed.
        if (Problem is null && outcomes.Any(outcome => outcome.Refusal == Refusals.ByAnyQueue))
            await CloseChannelAsync();
        return outcomes;
    }

    /// <summary>Uses a separate channel, because the broker closes it if the account lacks a permission.</summary>
    private async Task<PublishOutcome[]> RepeatAsync(IReadOnlyList<OutboxMessage> messages, string queue)
    {
        while (_route != RepeatRoute.None)
        {
            var channel = await OpenChannelAsync(session.Lost);
            await using var closing = channel.CloseOnDispose();
            var publisher = createPublisher(channel);
            var outcomes = await TryDeclareRouteAsync(channel, queue) is { } route ? await publisher.PublishAsync(messages, route) : null;
            if (outcomes is not null && channel.CloseReason?.ReplyCode != Constants.AccessRefused)
            {
                Problem = publisher.Problem;
                return [.. outcomes.Select(outcome => outcome.Refusal is null ? outcome : new PublishOutcome(false, Refusals.ByOwnQueue))];
            }

            _route++;
        }

        Log.NoRoute(logger, queue);
        return await PublishToExchangesAsync(messages);
    }

    /// <returns>Null if the account lacks a permission.</returns>
    private async Task<QueueBinding?> TryDeclareRouteAsync(IChannel channel, string queue)
    {
        if (_route == RepeatRoute.DefaultExchange)
            return new QueueBinding(queue, "", queue);

        var route = new QueueBinding(queue, Topology.RepeatExchange(queue), queue);
        try
        {
            await channel.ExchangeDeclareAsync(route.Exchange, ExchangeType.Direct, durable: true, cancellationToken: session.Lost);
            await TopologyDeclaration.BindAsync(channel, [route], session.Lost);
            return route;
        }
        catch (OperationInterruptedException exception) when (exception.ShutdownReason?.ReplyCode == Constants.AccessRefused)
        {
            return null;
        }
    }

    private Task<IChannel> OpenChannelAsync(CancellationToken cancellationToken) =>
        session.Connection.CreateChannelAsync(
            new CreateChannelOptions(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true),
            cancellationToken
        );

    private async ValueTask CloseChannelAsync()
    {
        await using var closing = _channel?.CloseOnDispose();
        _channel = null;
    }

    private static partial class Log
    {
        [LoggerMessage(
            LogLevel.Warning,
            "The broker account may not send refused events directly to the queue {Queue}, so all consumers receive them again. "
                + "Allow it to write to amq.default, and restart this process."
        )]
        internal static partial void NoRoute(ILogger logger, string queue);
    }
}
