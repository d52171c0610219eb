using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ProductPlatform.Database;

/// <summary>
/// Checks that the database commits writes. The descriptions contain no address, user or error text, because health responses are public.
/// </summary>
internal sealed class DatabaseHealthCheck<TContext>(IServiceScopeFactory scopes, TimeProvider time) : IHealthCheck
    where TContext : DbContext
{
    private static readonly TimeSpan MaxCommitTime = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan MaxConnectTime = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan TableInterval = TimeSpan.FromSeconds(20);

    private readonly Lock _lock = new();
    private Task<string?>? _commit;
    private long? _tablesWorkedAt;

    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        if (await WaitAsync(JoinCommitAsync(), MaxCommitTime, cancellationToken) is not { } cause)
            return HealthCheckResult.Healthy("connected");

        var connecting = TryAsync(async db => await db.Database.CanConnectAsync(cancellationToken) ? null : cause);
        return await WaitAsync(connecting, MaxConnectTime, cancellationToken) is null
            ? HealthCheckResult.Degraded($"connected, but takes no changes: {cause}")
            : HealthCheckResult.Unhealthy($"disconnected: {cause}");
    }

    /// <returns>Null, or why the probe has failed.</returns>
    private static async Task<string?> WaitAsync(Task<string?> probe, TimeSpan timeout, CancellationToken cancellationToken)
    {
        try
        {
            return await probe.WaitAsync(timeout, cancellationToken);
        }
        catch (TimeoutException)
        {
            return DatabaseCause.NoAnswer;
        }
    }

    /// <summary>Checks share a running probe, because a blocked commit can't be cancelled and keeps its connection.</summary>
    private Task<string?> JoinCommitAsync()
    {
        lock (_lock)
        {
            if (_commit is not { IsCompleted: false })
                _commit = TryAsync(ProbeAsync);

            return _commit;
        }
    }

    private async Task<string?> ProbeAsync(TContext db)
    {
        await db.ProbeWriteAsync(CancellationToken.None);
        if (_tablesWorkedAt is { } last && time.GetElapsedTime(last) < TableInterval)
            return null;

        var problem = await TableProbe.FindProblemAsync(db);
        _tablesWorkedAt = problem is null ? time.GetTimestamp() : null;
        return problem;
    }

    private async Task<string?> TryAsync(Func<TContext, Task<string?>> probe)
    {
        try
        {
            await using var scope = scopes.CreateAsyncScope();
            return await probe(scope.ServiceProvider.GetRequiredService<TContext>());
        }
        catch (Exception exception) when (DatabaseFailure.IsUnusable(exception))
        {
            return DatabaseCause.Describe(exception);
        }
    }
}
