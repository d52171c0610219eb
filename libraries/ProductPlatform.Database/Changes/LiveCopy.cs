using System.Runtime.ExceptionServices;

namespace ProductPlatform.Database.Changes;

/// <summary>
/// Keeps an immutable value in memory that is made from the products. Callers share the reads, and each gets all counted changes that were
/// committed before its call. A checksum finds the other changes (docs/contribute/decisions.md#copies-that-follow-the-database).
/// </summary>
public abstract class LiveCopy<TContext, T>(CopySource<TContext> source)
    where TContext : DbContext
{
    private readonly Lock _lock = new();
    private volatile Copy? _copy;
    private Task<Copy>? _updating;
    private Task<Copy>? _loading;

    /// <summary>How often the value was found to be outdated.</summary>
    private volatile int _expirations;

    /// <summary>A step that each update adds while <see cref="CorrectAsync"/> waits.</summary>
    private volatile Func<TContext, T, Task<T>>? _correction;

    /// <summary>The value that was read last, without asking the database; the default before the first read.</summary>
    public T? Last => _copy is { } copy ? copy.Value : default;

    protected TimeProvider Time => source.Time;

    /// <summary>Returns the value at the time of the call or later.</summary>
    public ValueTask<T> GetAsync(CancellationToken cancellationToken) => GetAsync(source.Versions.ReadAsync, cancellationToken);

    /// <param name="readVersion">Reads the version that the result must have.</param>
    public async ValueTask<T> GetAsync(Func<Task<long>> readVersion, CancellationToken cancellationToken)
    {
        var known = _copy?.Version.Total;
        var version = await readVersion();

        // The version falls after a restore or a failover.
        if (version < known)
            return (await UpdateAsync(cancellationToken)).Value;

        if (_copy is not { } copy || copy.Version.Total < version || copy.Expirations != _expirations)
            copy = await Share(ref _updating, UpdateCopyAsync).WaitAsync(cancellationToken);
        return copy.Version.Total >= version ? copy.Value : (await UpdateAsync(cancellationToken)).Value;
    }

    /// <summary>Returns the result of a read that starts after this call, even if the version is unchanged.</summary>
    public async Task<(long Version, T Value)> UpdateAsync(CancellationToken cancellationToken)
    {
        var copy = await ShareNextAsync(() => Share(ref _updating, UpdateCopyAsync).WaitAsync(cancellationToken));
        return (copy.Version.Total, copy.Value);
    }

    /// <summary>Whether there is a value whose last read started at least this long ago.</summary>
    public bool IsOlderThan(TimeSpan age) => _copy is { } copy && Time.GetElapsedTime(copy.Timestamp) >= age;

    /// <summary>Starts a complete read, unless one is running. The current value stays in use meanwhile, and if the read fails.</summary>
    protected void LoadInBackground() => _ = Share(ref _loading, LoadCopyAsync);

    protected abstract Task<T> LoadAsync(TContext db);

    /// <summary>
    /// Adds the changes to a value. By default, it is read again. Null means that it is too large, and is only renewed in the background.
    /// </summary>
    /// <param name="since">The UTC time of the previous read; null if no change was counted after it.</param>
    protected virtual Task<T> ApplyChangesAsync(TContext db, T old, DateTime? since) =>
        since is null || old is null ? Task.FromResult(old) : LoadAsync(db);

    /// <summary>Reacts to a changed checksum. By default, the next caller waits for a complete read, so an unused copy costs nothing.</summary>
    protected virtual Task FollowAsync(Differences differences)
    {
        _expirations++;
        return Task.CompletedTask;
    }

    /// <summary>Reads the value completely. The current one stays in use meanwhile.</summary>
    protected Task RenewAsync() => ShareNextAsync(() => Share(ref _loading, LoadCopyAsync));

    /// <summary>Changes the value as a part of the next update. The step can run more than once.</summary>
    protected async Task CorrectAsync(Func<TContext, T, Task<T>> correct)
    {
        // A complete read that has already started would replace the corrected value.
        await (_loading ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        ExceptionDispatchInfo? failure = null;
        _correction = TryCorrectAsync;
        try
        {
            await UpdateAsync(CancellationToken.None);
        }
        finally
        {
            _correction = null;
        }

        failure?.Throw();

        async Task<T> TryCorrectAsync(TContext db, T value)
        {
            try
            {
                return await correct(db, value);
            }
            catch (Exception exception)
            {
                // Catch everything: a row that can't be read must not fail the requests that share the update.
                failure = ExceptionDispatchInfo.Capture(exception);
                return value;
            }
        }
    }

    /// <summary>Returns the running task, or starts it. It continues for the other requests if this one is cancelled.</summary>
    private Task<Copy> Share(ref Task<Copy>? task, Func<Task<Copy>> run)
    {
        lock (_lock)
        {
            if (task is not { IsCompleted: false })
            {
                // Runs outside the request's execution context, so it doesn't inherit its trace.
                using (ExecutionContext.SuppressFlow())
                    task = Task.Run(run);
            }

            return task;
        }
    }

    /// <summary>Skips a shared read that has started before this call.</summary>
    private async Task<Copy> ShareNextAsync(Func<Task<Copy>> share)
    {
        var asked = Time.GetTimestamp();
        var copy = await share();
        while (copy.Timestamp < asked)
            copy = await share();
        return copy;
    }

    private Task FollowOrRenewAsync(Differences? differences) => differences is null ? RenewAsync() : FollowAsync(differences);

    private async Task<Copy> UpdateCopyAsync()
    {
        var (timestamp, now) = (Time.GetTimestamp(), Time.GetUtcNow().UtcDateTime);
        var old = _copy;
        var expirations = _expirations;
        var hasExpired = old?.Expirations != expirations;
        var mustLoad = hasExpired && old is { Value: not null };
        if (old is null || mustLoad || await source.Versions.ReadWithVersionAsync(TryApplyAsync) is not { } updated)
            return await Share(ref _loading, LoadCopyAsync);

        // Keep a value that was read completely in the meantime.
        Interlocked.CompareExchange(ref _copy, updated, old);
        if (hasExpired || updated.Version.Migrations != _copy!.LoadedMigrations)
            LoadInBackground();
        return updated;

        async Task<Copy?> TryApplyAsync(TContext db, DataVersion version)
        {
            if (!version.Continues(old.Version))
                return null;

            var value = await ApplyChangesAsync(db, old.Value, version == old.Version ? null : old.ReadAt);
            if (_correction is { } correct)
                value = await correct(db, value);
            return new Copy(version, value, now, timestamp, expirations, old.LoadedMigrations);
        }
    }

    private async Task<Copy> LoadCopyAsync()
    {
        await source.Watch.SubscribeAsync(FollowOrRenewAsync);
        var (timestamp, now) = (Time.GetTimestamp(), Time.GetUtcNow().UtcDateTime);
        var expirations = _expirations;
        var copy = await source.Versions.ReadWithVersionAsync(
            async (db, version) => new Copy(version, await LoadAsync(db), now, timestamp, expirations, version.Migrations)
        );
        _copy = copy;
        return copy;
    }

    /// <param name="ReadAt">The start of the read, for comparisons with stored rows.</param>
    /// <param name="Timestamp">The same time for ages, which must not depend on corrections of the clock.</param>
    /// <param name="LoadedMigrations">That part of the version at the last complete read. Updates repeat a read until it succeeds.</param>
    private sealed record Copy(DataVersion Version, T Value, DateTime ReadAt, long Timestamp, int Expirations, long LoadedMigrations);
}
