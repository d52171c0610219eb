namespace ProductPlatform.Messaging.Connection;

/// <summary>
/// Maintains a session with the broker while the process runs: it connects, declares the topology and runs the work. When any step fails,
/// it disposes the connection and reconnects. The client's automatic recovery is disabled, because it does not reopen a channel that the
/// broker closed and can lose a consumer silently (rabbitmq-dotnet-client #1993).
/// </summary>
internal sealed partial class BrokerSupervisor(
    BrokerConnector connector,
    BrokerStatus status,
    ConsumerWatch consumers,
    TopologyRenewal renewal,
    IHostEnvironment environment,
    IOptions<MessagingOptions> options,
    TimeProvider time,
    MessagingMetrics metrics,
    ILogger<BrokerSupervisor> logger
)
{
    /// <summary>A process can start before its broker. During this time, a refused connection is logged at debug level.</summary>
    private static readonly TimeSpan StartupGracePeriod = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan MaxDelayAtStartup = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan MaxDelay = TimeSpan.FromSeconds(5);

    private readonly long _started = time.GetTimestamp();

    /// <summary>The reason of the last warning. Connections with the same role share it, because they usually fail together.</summary>
    private readonly Dictionary<BrokerRole, string> _lastReasons = [];

    /// <summary>Runs <paramref name="work"/> in consecutive sessions until the process stops.</summary>
    /// <param name="queues">The queues that the work consumes or publishes to. Health is degraded while they have no consumer.</param>
    internal async Task RunAsync(
        BrokerRole role,
        BrokerLayout layout,
        IReadOnlyList<string> queues,
        Func<BrokerSession, Task> work,
        CancellationToken stopping
    )
    {
        metrics.Start(role, queues);
        consumers.Add(queues);
        var failures = 0;
        var health = status.AddConnection();
        while (!stopping.IsCancellationRequested)
        {
            var started = time.GetTimestamp();
            try
            {
                await RunSessionAsync(role, layout, health, WorkAsync, stopping);
            }
            catch (Exception exception)
            {
                // Catch everything: the next session starts with a new connection.
                Log.SessionFailed(logger, exception);
                if (stopping.IsCancellationRequested)
                    return;

                var wasStable = time.GetElapsedTime(started) > TimeSpan.FromSeconds(30);
                failures = wasStable ? 1 : failures + 1;
                var reason = Report(role, exception, wasStable);
                metrics.CountReconnect(role);
                var maxDelay = reason is null ? MaxDelayAtStartup : MaxDelay;
                await Task.Delay(Backoff.GetDelay(failures, TimeSpan.FromMilliseconds(200), maxDelay), time, stopping);
            }
        }

        async Task WorkAsync(BrokerSession session)
        {
            using var renewing = renewal.Start(session, queues);
            await consumers.WatchDuringAsync(work, session, role, queues);
        }
    }

    private Task<IConnection> ConnectAsync(BrokerRole role, CancellationToken cancellationToken) =>
        connector.ConnectAsync($"{environment.ApplicationName} {role}".ToLowerInvariant(), cancellationToken);

    /// <summary>Logs why a session ended. A repeated reason is logged at debug level.</summary>
    /// <returns>The reason, or null if the broker may still be starting.</returns>
    private string? Report(BrokerRole role, Exception failure, bool wasStable)
    {
        status.Refusal = (failure as BrokerUnavailableException)?.Message;

        // The client reports a request without an answer as cancelled.
        var isSilent = failure.GetBaseException() is OperationCanceledException;
        var reason = status.Refusal ?? (isSilent ? "It doesn't answer in time." : BrokerFailure.GetReason(failure));
        var isStarting = BrokerFailure.IsConnectionRefused(failure) && time.GetElapsedTime(_started) < StartupGracePeriod;
        var warns = !isStarting && (Remember(role, reason) || wasStable);
        Log.SessionEnded(logger, warns ? LogLevel.Warning : LogLevel.Debug, role, reason);
        return isStarting ? null : reason;
    }

    /// <returns>Whether the reason is new.</returns>
    private bool Remember(BrokerRole role, string reason)
    {
        lock (_lastReasons)
        {
            var isNew = _lastReasons.GetValueOrDefault(role) != reason;
            _lastReasons[role] = reason;
            return isNew;
        }
    }

    private async Task RunSessionAsync(
        BrokerRole role,
        BrokerLayout layout,
        ConnectionHealth health,
        Func<BrokerSession, Task> work,
        CancellationToken stopping
    )
    {
        var connection = await ConnectAsync(role, stopping);
        using var lost = new CancellationTokenSource();
        await connection.CloseAfterAsync(UseConnectionAsync(connection, role, layout, health, work, lost, stopping), time, stopping);
    }

    private async Task UseConnectionAsync(
        IConnection connection,
        BrokerRole role,
        BrokerLayout layout,
        ConnectionHealth health,
        Func<BrokerSession, Task> work,
        CancellationTokenSource lost,
        CancellationToken stopping
    )
    {
        try
        {
            connection.ConnectionShutdownAsync += (_, _) => lost.CancelAsync();
            connection.ConnectionBlockedAsync += (_, blocked) =>
            {
                health.State = ConnectionState.Blocked;
                Log.ConnectionBlocked(logger, role, blocked.Reason);
                return Task.CompletedTask;
            };
            connection.ConnectionUnblockedAsync += (_, _) =>
            {
                health.State = ConnectionState.Connected;
                return Task.CompletedTask;
            };

            using var declaring = CancellationTokenSource.CreateLinkedTokenSource(stopping, lost.Token);
            declaring.CancelAfter(options.Value.ConfirmTimeout);
            var mismatched = await TopologyDeclaration.DeclareAsync(connection, layout, options.Value, declaring.Token);
            status.Refusal = null;
            var drops =
                QueueArguments.HasDeliveryLimit(QueueArguments.GetBrokerVersion(connection.ServerProperties))
                && !options.Value.DeliveryLimitPolicy;
            if (status.Update(layout.Queues, mismatched, drops))
                Log.MismatchedQueues(logger, string.Join(", ", mismatched), status.DropWarning);

            health.State = ConnectionState.Connected;
            Log.Connected(logger, role);
            await work(
                new BrokerSession(
                    connection,
                    layout,
                    () => health.State == ConnectionState.Blocked,
                    token => ConnectAsync(BrokerRole.Publisher, token),
                    lost.Token,
                    stopping
                )
            );
        }
        catch (OperationCanceledException) when (lost.IsCancellationRequested && !stopping.IsCancellationRequested)
        {
            throw new IOException($"The connection was lost: {connection.CloseReason?.ReplyText ?? "no reason given"}");
        }
        finally
        {
            health.State = ConnectionState.Disconnected;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "The {Role} is connected to the broker.")]
        internal static partial void Connected(ILogger logger, BrokerRole role);

        [LoggerMessage("The {Role} cannot use the broker and is reconnecting: {Reason}")]
        internal static partial void SessionEnded(ILogger logger, LogLevel level, BrokerRole role, string reason);

        [LoggerMessage(LogLevel.Debug, "The session with the broker ended with an exception.")]
        internal static partial void SessionFailed(ILogger logger, Exception failure);

        [LoggerMessage(
            LogLevel.Warning,
            "The broker blocks the {Role}: {Reason}. Messages wait until the broker has enough memory and disk space."
        )]
        internal static partial void ConnectionBlocked(ILogger logger, BrokerRole role, string reason);

        [LoggerMessage(
            LogLevel.Warning,
            "These queues exist with different arguments and are used unchanged: {Queues}. "
                + "Delete them while they are empty; the worker then declares them again. "
                + "Until then, a restart of the broker can lose their messages{Drops}."
        )]
        internal static partial void MismatchedQueues(ILogger logger, string queues, string drops);
    }
}
