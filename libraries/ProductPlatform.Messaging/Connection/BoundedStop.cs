namespace ProductPlatform.Messaging.Connection;

/// <summary>
/// Ends a session before the host's shutdown timeout of 20 s, whichever call to the broker it is in. RabbitMQ.Client ignores the token
/// while it waits for an answer, so a silent broker costs 10 s for the call, and as much again for each channel that closes afterwards.
/// </summary>
internal static class BoundedStop
{
    /// <summary>The time to finish the current batch and to acknowledge it.</summary>
    private static readonly TimeSpan FinishTimeout = MessagingOptions.StopTimeout + TimeSpan.FromSeconds(1);

    /// <summary>The time to delete confirmed events and to release locks after the connection has closed.</summary>
    private static readonly TimeSpan CleanupTimeout = TimeSpan.FromSeconds(3);

    /// <summary>
    /// Waits for the work, and closes its connection. If the work doesn't end in time after a stop request, the connection closes first,
    /// which fails all of its calls. As after any lost connection, unconfirmed events stay in the outbox, and the broker redelivers
    /// unacknowledged messages.
    /// </summary>
    /// <exception cref="TimeoutException">The work still runs, although its connection is closed.</exception>
    internal static async Task CloseAfterAsync(this IConnection connection, Task work, TimeProvider time, CancellationToken stopping)
    {
        await work.WaitAsync(stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await work.WaitAsync(FinishTimeout, time, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.WhenAll(work.WaitAsync(CleanupTimeout, time, CancellationToken.None), connection.CloseWithTimeoutAsync().AsTask());
    }
}
