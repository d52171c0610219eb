namespace ProductPlatform.Messaging.Connection;

/// <summary>
/// The right to consume a queue, held as an exclusive queue that the broker deletes when its connection closes. While a node is down,
/// RabbitMQ 4 keeps its exclusive queues and still counts its consumers. Such an abandoned queue rejects messages, and the lock then moves
/// on to the next of its names.
/// </summary>
/// <param name="queue">The queue that the holder consumes.</param>
internal sealed class QueueLock(BrokerConnector connector, string queue)
{
    /// <summary>The broker tries to reach a silent node for 7 s (Erlang's net_setuptime) before it rejects a message.</summary>
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Whether the lock was acquired under another name, because a holder's node is down.</summary>
    internal bool FollowsLostHolder { get; private set; }

    /// <summary>Acquires the lock until the connection closes.</summary>
    /// <returns>False if a connection to a running node holds it.</returns>
    internal async Task<bool> TryAcquireAsync(IConnection connection, CancellationToken cancellationToken)
    {
        List<string>? abandoned = null;
        foreach (var name in Topology.LockNames(queue))
        {
            if (await TryDeclareAsync(connection, name, cancellationToken))
            {
                FollowsLostHolder = abandoned is not null;
                return true;
            }

            abandoned ??= await FindAbandonedAsync(cancellationToken);
            if (!abandoned.Contains(name))
                break;
        }

        return false;
    }

    /// <summary>Subtracts the holders on nodes that are down from the broker's number of consumers.</summary>
    internal async Task<bool> HasLiveConsumerAsync(uint reported, CancellationToken cancellationToken) =>
        reported > 0 && reported > (await FindAbandonedAsync(cancellationToken)).Count;

    private async Task<List<string>> FindAbandonedAsync(CancellationToken cancellationToken)
    {
        // A broker that is low on memory blocks a connection that publishes, so this can't be the caller's.
        var connection = await connector.ConnectForOperatorAsync("lock probe", cancellationToken);
        await using var closing = connection.CloseOnDispose();
        var confirms = new CreateChannelOptions(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true);
        var channel = await connection.CreateChannelAsync(confirms, cancellationToken);
        List<string> abandoned = [];
        foreach (var name in Topology.LockNames(queue))
        {
            try
            {
                // The message expires at once. Never cancel a publish (rabbitmq-dotnet-client #1900).
                await channel
                    .BasicPublishAsync(
                        "",
                        name,
                        mandatory: false,
                        new BasicProperties { Expiration = "0" },
                        default,
                        CancellationToken.None
                    )
                    .AsTask()
                    .WaitAsync(ProbeTimeout, cancellationToken);
            }
            catch (PublishException)
            {
                abandoned.Add(name);
            }
            catch (Exception exception) when (exception is TimeoutException or OperationInterruptedException)
            {
                // Without an answer, the lock counts as held. A silent node has its messages until the cluster gives it up.
                break;
            }
        }

        return abandoned;
    }

    private static async Task<bool> TryDeclareAsync(IConnection connection, string name, CancellationToken cancellationToken)
    {
        try
        {
            var channel = await connection.CreateChannelAsync(cancellationToken: cancellationToken);
            await using var closing = channel.CloseOnDispose();
            await channel.QueueDeclareAsync(name, durable: false, exclusive: true, autoDelete: false, cancellationToken: cancellationToken);
            return true;
        }
        catch (OperationInterruptedException exception) when (exception.ShutdownReason?.ReplyCode == Constants.ResourceLocked)
        {
            return false;
        }
    }
}
