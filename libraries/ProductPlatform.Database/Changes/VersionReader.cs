using System.Data;
using System.Diagnostics;

namespace ProductPlatform.Database.Changes;

/// <summary>
/// Reads the version for many concurrent callers. One query answers all callers that arrived before it started, so that no caller gets a
/// version that is older than its call. While callers keep arriving, the queries run one after another on one connection.
/// </summary>
public sealed class VersionReader<TContext> : IDisposable
    where TContext : DbContext
{
    /// <summary>How long the connection stays open without callers. Clients often repeat a request immediately, and opening a connection
    /// takes longer than the query.</summary>
    private static readonly TimeSpan MaxIdleTime = TimeSpan.FromMilliseconds(100);

    /// <summary>After a failover, a connection that is never returned to the pool would keep reading from the old server.</summary>
    private static readonly TimeSpan MaxConnectionAge = TimeSpan.FromSeconds(5);

    private readonly IServiceScopeFactory _scopes;
    private readonly TimeProvider _time;
    private readonly SemaphoreSlim _requested = new(0);
    private TaskCompletionSource<long>? _next;
    private volatile Answer? _last;

    public VersionReader(IServiceScopeFactory scopes, TimeProvider time)
    {
        _scopes = scopes;
        _time = time;

        // Runs outside the execution context of the request that creates this object, so it doesn't inherit its trace.
        using (ExecutionContext.SuppressFlow())
            _ = Task.Run(RunAsync);
    }

    /// <summary>Returns the version at the time of the call, or a later one.</summary>
    /// <exception cref="DbException">The database is still unavailable after the last retry.</exception>
    public Task<long> ReadAsync()
    {
        lock (_requested)
        {
            if (_next is null)
            {
                _next = new TaskCompletionSource<long>(TaskCreationOptions.RunContinuationsAsynchronously);
                _requested.Release();
            }

            return _next.Task;
        }
    }

    /// <summary>Whether the last query has started after a timestamp, and has returned another version.</summary>
    public bool HasSeenChange(long version, long since) => _last is { } last && last.Timestamp > since && last.Version != version;

    /// <summary>Reads the version, and then data. If the data changes meanwhile, it is newer than the version.</summary>
    internal async Task<T> ReadWithVersionAsync<T>(Func<TContext, DataVersion, Task<T>> read)
    {
        await using var scope = _scopes.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<TContext>();

        // After a failover, another connection could read older data from the old server.
        return await db.OnOneConnectionAsync(async token => await read(db, await db.ReadVersionAsync(token)), CancellationToken.None);
    }

    public void Dispose() => _requested.Dispose();

    private TaskCompletionSource<long>? TakeCallers()
    {
        lock (_requested)
        {
            var callers = _next;
            _next = null;
            return callers;
        }
    }

    private async Task RunAsync()
    {
        while (true)
        {
            await _requested.WaitAsync();
            try
            {
                await using var scope = _scopes.CreateAsyncScope();
                await RunQueriesAsync(scope.ServiceProvider.GetRequiredService<TContext>());
            }
            catch (Exception exception)
            {
                // The context can't be created, for example because no database is configured.
                TakeCallers()?.SetException(exception);
            }
        }
    }

    private async Task RunQueriesAsync(TContext db)
    {
        var retries = db.Database.CreateExecutionStrategy();
        await using var command = db.Database.GetDbConnection().CreateCommand();
        command.CommandText = ChangeCounter.VersionStatement;
        var started = Stopwatch.GetTimestamp();
        do
        {
            // Lets requests that have already arrived join this query instead of the next one.
            await Task.Yield();
            var callers = TakeCallers();
            try
            {
                callers?.SetResult(await retries.ExecuteAsync(() => QueryAsync(db, command)));
            }
            catch (Exception exception)
            {
                callers?.SetException(exception);
            }
        } while (Stopwatch.GetElapsedTime(started) < MaxConnectionAge && await _requested.WaitAsync(MaxIdleTime));

        // A pooled context would otherwise keep its open connection.
        await db.Database.CloseConnectionAsync();
    }

    private async Task<long> QueryAsync(TContext db, DbCommand command)
    {
        if (command.Connection!.State != ConnectionState.Open)
        {
            await db.Database.CloseConnectionAsync();
            await db.Database.OpenConnectionAsync();
        }

        var started = _time.GetTimestamp();
        var version = (long)(await command.ExecuteScalarAsync())!;
        _last = new Answer(version, started);
        return version;
    }

    private sealed record Answer(long Version, long Timestamp);
}
