using System.Collections.Concurrent;

namespace ProductPlatform.Messaging.Connection;

/// <summary>The state of a connection, from best to worst.</summary>
internal enum ConnectionState
{
    Connected,
    Blocked,
    Disconnected,
}

/// <summary>The state of the connection of one publisher or consumer.</summary>
internal sealed class ConnectionHealth
{
    internal ConnectionState State { get; set; } = ConnectionState.Disconnected;
}

/// <summary>The state of this process's connections to the broker, for health checks.</summary>
internal sealed class BrokerStatus
{
    private static readonly TimeSpan MaxTopologyWait = TimeSpan.FromSeconds(15);

    private readonly TaskCompletionSource _topologyDeclared = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ConcurrentQueue<ConnectionHealth> _connections = new();
    private readonly Task _topologyTimeout = Task.Delay(MaxTopologyWait);

    /// <summary>The reason why a reachable broker cannot be used; otherwise null.</summary>
    internal string? Refusal { get; set; }

    internal ConnectionState WorstState =>
        _connections.IsEmpty ? ConnectionState.Disconnected : _connections.Max(connection => connection.State);

    /// <summary>Queues that exist with different arguments and are used unchanged.</summary>
    internal IReadOnlyList<string> MismatchedQueues { get; private set; } = [];

    /// <summary>A warning if the broker drops messages of <see cref="MismatchedQueues"/> after a number of deliveries.</summary>
    internal string DropWarning { get; private set; } = "";

    internal ConnectionHealth AddConnection()
    {
        var connection = new ConnectionHealth();
        _connections.Enqueue(connection);
        return connection;
    }

    /// <param name="declared">The queues of one session. Other sessions can have other ones.</param>
    /// <returns>Whether the list contains a new queue, which the caller logs.</returns>
    internal bool Update(IReadOnlyList<string> declared, IReadOnlyList<string> mismatchedQueues, bool dropsAfterDeliveries)
    {
        _topologyDeclared.TrySetResult();
        DropWarning = dropsAfterDeliveries ? QueueArguments.DropsAfterDeliveries : "";
        lock (_connections)
        {
            var hasNewQueue = mismatchedQueues.Except(MismatchedQueues).Any();
            MismatchedQueues = [.. MismatchedQueues.Except(declared).Union(mismatchedQueues)];
            return hasNewQueue;
        }
    }

    /// <summary>
    /// Delays the readiness of a service until this process has declared the queues, because the broker silently drops messages that have
    /// no queue. If the broker is unavailable, the service becomes ready after a timeout.
    /// </summary>
    internal Task WaitForTopologyAsync(CancellationToken cancellationToken) =>
        Task.WhenAny(_topologyDeclared.Task, _topologyTimeout).WaitAsync(cancellationToken);
}
