namespace ProductPlatform.Messaging.Connection;

/// <summary>Declares the exchanges, queues and bindings of a <see cref="BrokerLayout"/>. Repeated declarations have no effect.</summary>
internal static class TopologyDeclaration
{
    /// <returns>The queues that exist with different arguments and are used unchanged.</returns>
    internal static async Task<IReadOnlyList<string>> DeclareAsync(
        IConnection connection,
        BrokerLayout layout,
        MessagingOptions options,
        CancellationToken cancellationToken
    )
    {
        var channel = await connection.CreateChannelAsync(cancellationToken: cancellationToken);
        await using var closing = channel.CloseOnDispose();
        await DeclareExchangesAsync(channel, layout, cancellationToken);

        List<string> mismatched = [];
        var broker = QueueArguments.GetBrokerVersion(connection.ServerProperties);
        foreach (var queue in layout.Queues)
        {
            // The queues that only the platform declares are always durable and replicated.
            var isShared = Topology.IsShared(queue);
            var accepted = isShared ? QueueArguments.ForSharedQueue(options, broker) : QueueArguments.ForOwnQueue(options, broker);
            if (!await TryDeclareAsync(connection, queue, accepted, !isShared || options.Durable, cancellationToken))
                mismatched.Add(queue);
            foreach (var binding in layout.Bindings.Where(binding => binding.Queue == queue))
                await BindOrExplainAsync(channel, binding, cancellationToken);
        }

        return mismatched;
    }

    internal static async Task BindAsync(IChannel channel, IEnumerable<QueueBinding> bindings, CancellationToken cancellationToken)
    {
        foreach (var (queue, exchange, routingKey) in bindings)
            await channel.QueueBindAsync(queue, exchange, routingKey, cancellationToken: cancellationToken);
    }

    /// <summary>Restores deleted exchanges, bindings and queues. Queues cost a channel each, so they are declared only if one is missing.</summary>
    internal static async Task RenewAsync(
        IConnection connection,
        BrokerLayout layout,
        MessagingOptions options,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await AttemptAsync();
        }
        catch (OperationInterruptedException exception) when (exception.ShutdownReason?.ReplyCode == Constants.NotFound)
        {
            await DeclareAsync(connection, layout, options, cancellationToken);
            await AttemptAsync();
        }

        async Task AttemptAsync()
        {
            var channel = await connection.CreateChannelAsync(cancellationToken: cancellationToken);
            await using var closing = channel.CloseOnDispose();
            await DeclareExchangesAsync(channel, layout, cancellationToken);
            await BindAsync(channel, layout.Bindings, cancellationToken);
        }
    }

    /// <exception cref="BrokerUnavailableException">The exchange is missing, or the account lacks a permission.</exception>
    private static async Task BindOrExplainAsync(IChannel channel, QueueBinding binding, CancellationToken cancellationToken)
    {
        try
        {
            await BindAsync(channel, [binding], cancellationToken);
        }
        catch (OperationInterruptedException exception)
            when (exception.ShutdownReason is { ReplyCode: Constants.NotFound or Constants.AccessRefused } refusal)
        {
            var remedy =
                refusal.ReplyCode == Constants.NotFound
                    ? "Start the service that publishes to it."
                    : "The broker account needs permission to read the exchange, and to write to the queue.";
            throw new BrokerUnavailableException(
                $"The queue '{binding.Queue}' can't be bound to the exchange '{binding.Exchange}'. {remedy}",
                exception
            );
        }
    }

    private static async Task DeclareExchangesAsync(IChannel channel, BrokerLayout layout, CancellationToken cancellationToken)
    {
        foreach (var exchange in layout.Exchanges)
        {
            var type = exchange == Topology.DeadLetterExchange ? ExchangeType.Direct : ExchangeType.Topic;
            await channel.ExchangeDeclareAsync(exchange, type, durable: true, cancellationToken: cancellationToken);
        }
    }

    /// <returns>False if the queue exists with other than the accepted arguments.</returns>
    /// <exception cref="BrokerUnavailableException">The broker refuses to declare the queue.</exception>
    private static async Task<bool> TryDeclareAsync(
        IConnection connection,
        string queue,
        IReadOnlyList<Dictionary<string, object?>> accepted,
        bool durable,
        CancellationToken cancellationToken
    )
    {
        foreach (var arguments in accepted)
        {
            try
            {
                await DeclareQueueAsync(connection, queue, arguments, durable, cancellationToken);
                return true;
            }
            catch (OperationInterruptedException exception) when (exception.ShutdownReason?.ReplyCode == Constants.PreconditionFailed)
            {
                // The queue exists with different arguments: try the next ones.
            }
            catch (OperationInterruptedException exception) when (exception.ShutdownReason is { Initiator: ShutdownInitiator.Peer } refusal)
            {
                throw new BrokerUnavailableException(
                    $"The broker refuses to declare the queue '{queue}': {refusal.ReplyText}."
                        + (durable ? "" : " RabbitMQ 4.3 and newer need deprecated_features.permit.transient_nonexcl_queues = true."),
                    exception
                );
            }
        }

        return false;
    }

    /// <summary>
    /// Declares a queue, and once more after the error 404. The broker looks for a running queue and then for a stored one, without a
    /// transaction (<c>rabbit_amqqueue:not_found_or_absent_dirty</c>). If another process creates the queue in between, the broker reports
    /// that its node is down. The second attempt finds the running queue.
    /// </summary>
    private static async Task DeclareQueueAsync(
        IConnection connection,
        string queue,
        Dictionary<string, object?> arguments,
        bool durable,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await AttemptAsync();
        }
        catch (OperationInterruptedException exception) when (exception.ShutdownReason?.ReplyCode == Constants.NotFound)
        {
            await AttemptAsync();
        }

        async Task AttemptAsync()
        {
            // The broker closes the channel of a rejected declaration.
            var channel = await connection.CreateChannelAsync(cancellationToken: cancellationToken);
            await using var closing = channel.CloseOnDispose();
            await channel.QueueDeclareAsync(queue, durable, false, false, arguments, cancellationToken: cancellationToken);
        }
    }
}
