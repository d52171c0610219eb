namespace ProductPlatform.Messaging.Receiving;

/// <summary>
/// Elects the one process that consumes a queue whose events must be applied in order of arrival. It is a lock in the database, which has a
/// time limit and depends on no broker node. RabbitMQ's "single active consumer" needs an argument that an existing queue can't get.
/// </summary>
internal sealed partial class ConsumerLease<TContext> : IAsyncDisposable
    where TContext : DbContext
{
    private static readonly TimeSpan AcquireInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RenewInterval = TimeSpan.FromSeconds(2);

    /// <summary>The time after which the server ends the lock of a process that doesn't renew it.</summary>
    private static readonly TimeSpan IdleTimeout = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan ReleaseTimeout = TimeSpan.FromSeconds(2);

    private readonly TaskCompletionSource _acquired = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _lost = new();
    private readonly PeriodicTimer _timer = new(AcquireInterval);
    private readonly Task _holding;

    internal ConsumerLease(IServiceScopeFactory scopes, string queue, ILogger logger) => _holding = HoldAsync(scopes, queue, logger);

    internal Task Acquired => _acquired.Task;

    /// <summary>
    /// Cancelled when another process has taken the lock. An unavailable database doesn't end the lease, so the consumer keeps its messages.
    /// </summary>
    internal CancellationToken Lost => _lost.Token;

    public async ValueTask DisposeAsync()
    {
        _timer.Dispose();

        // A silent server releases the lock by its idle timeout.
        await _holding.WaitAsync(ReleaseTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _lost.Dispose();
    }

    private async Task HoldAsync(IServiceScopeFactory scopes, string queue, ILogger logger)
    {
        do
        {
            try
            {
                await using var scope = scopes.CreateAsyncScope();
                await RenewAsync(scope.ServiceProvider.GetRequiredService<TContext>(), queue, logger);
            }
            catch (Exception exception)
            {
                // Catch everything: the next attempt uses a new connection. The health check reports an unavailable database.
                Log.NotRenewed(logger, queue, exception);
            }
        } while (await _timer.WaitForNextTickAsync());
    }

    private async Task RenewAsync(TContext db, string queue, ILogger logger)
    {
        var consumerLock = new DatabaseLock(db, $"consumer-{queue}");
        try
        {
            await consumerLock.OpenAsync(IdleTimeout, CancellationToken.None);
            var isStandby = false;
            do
            {
                if (Acquired.IsCompleted && await consumerLock.CheckAsync([consumerLock.IsHeldOnPrimary], CancellationToken.None) is [true])
                {
                    _timer.Period = RenewInterval;
                    continue;
                }

                await consumerLock.EnsurePrimaryAsync(CancellationToken.None);
                if (await consumerLock.AcquireAsync(TimeSpan.Zero, CancellationToken.None))
                {
                    _acquired.TrySetResult();
                }
                else if (Acquired.IsCompleted)
                {
                    await _lost.CancelAsync();
                }
                else if (!isStandby)
                {
                    isStandby = true;
                    Log.Standby(logger, queue);
                }
            } while (await _timer.WaitForNextTickAsync());
        }
        finally
        {
            await consumerLock.ReleaseAsync(CancellationToken.None);
            await db.Database.CloseConnectionAsync();
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            LogLevel.Information,
            "Another process consumes '{Queue}'. This process waits, so that events are applied in order."
        )]
        internal static partial void Standby(ILogger logger, string queue);

        [LoggerMessage(LogLevel.Debug, "The lock for consuming '{Queue}' could not be acquired or renewed.")]
        internal static partial void NotRenewed(ILogger logger, string queue, Exception failure);
    }
}
