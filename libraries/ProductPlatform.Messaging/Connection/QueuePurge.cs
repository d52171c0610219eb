namespace ProductPlatform.Messaging.Connection;

/// <summary>Deletes waiting messages. After a restore, they belong to data that no longer exists.</summary>
public sealed class QueuePurge(BrokerConnector connector)
{
    /// <exception cref="BrokerUnavailableException">The broker can't be reached.</exception>
    public async Task RunAsync(IEnumerable<string> queues, CancellationToken cancellationToken)
    {
        var connection = await connector.ConnectForOperatorAsync("queue purge", cancellationToken);
        await using var closing = connection.CloseOnDispose();
        foreach (var queue in queues)
        {
            try
            {
                await using var channel = await connection.CreateChannelAsync(cancellationToken: cancellationToken);
                await channel.QueuePurgeAsync(queue, cancellationToken);
            }
            catch (OperationInterruptedException exception) when (exception.ShutdownReason?.ReplyCode == Constants.NotFound)
            {
                // A new broker has no queues yet.
            }
        }
    }
}
