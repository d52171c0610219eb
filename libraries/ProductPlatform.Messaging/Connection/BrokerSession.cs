namespace ProductPlatform.Messaging.Connection;

/// <summary>
/// The purpose of a connection. Publishers and consumers use separate connections, because a broker that is low on memory stops reading
/// from publishers.
/// </summary>
internal enum BrokerRole
{
    Publisher,
    Consumer,
}

/// <summary>A connection on which the topology has been declared.</summary>
/// <param name="Connection">The connection. When it is lost, a new session replaces it.</param>
/// <param name="Layout">What was declared.</param>
/// <param name="IsBlocked">Whether the broker accepts no messages because it is low on memory or disk space.
/// It sends no confirms during this time.</param>
/// <param name="OpenPublisherAsync">Opens another connection, for a consumer that also publishes: a broker that is low on memory stops
/// reading from a connection that publishes, but must still receive acknowledgements.</param>
/// <param name="Lost">Cancelled when the connection is lost. Deliveries of this session cannot be acknowledged after that.</param>
internal sealed record BrokerSession(
    IConnection Connection,
    BrokerLayout Layout,
    Func<bool> IsBlocked,
    Func<CancellationToken, Task<IConnection>> OpenPublisherAsync,
    CancellationToken Lost,
    CancellationToken Stopping
);
