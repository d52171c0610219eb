namespace ProductPlatform.Messaging.Connection;

/// <summary>A lock in the broker: a queue that belongs to one connection. The broker deletes it when the connection closes.</summary>
internal static class ExclusiveQueue
{
    /// <returns>False if another connection holds the lock.</returns>
    internal static async Task<bool> TryDeclareAsync(IConnection connection, string name, CancellationToken cancellationToken)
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
