namespace ProductPlatform.Database.Changes;

/// <summary>
/// Caches an immutable value that is made from the products. Each caller gets all counted changes that were committed before its call.
/// <see cref="CacheReloader{TContext}"/> finds the other changes.
/// </summary>
/// <remarks>
/// Two operations replace the value, and callers share both. A load reads everything. An update applies the changes since the last read,
/// or waits for a load if there is no value yet or the database was restored.
/// </remarks>
public abstract class LiveCache<TContext, T>
    where TContext : DbContext
{
    private readonly CacheSource<TContext> _source;
    private readonly SharedTask<Entry> _load;
    private readonly SharedTask<Entry> _update;
    private volatile Entry? _entry;

    protected LiveCache(CacheSource<TContext> source)
    {
        _source = source;
        _load = new SharedTask<Entry>(LoadEntryAsync);
        _update = new SharedTask<Entry>(UpdateEntryAsync);
        source.Reloader.Add(
            reload: () => _entry is null ? Task.CompletedTask : _load.JoinAsync(),
            isFragmented: () => _entry is { } entry && IsFragmented(entry.Value)
        );
    }

    /// <summary>The value that was read last, without asking the database; the default before the first read.</summary>
    public T? Last => _entry is { } entry ? entry.Value : default;

    protected TimeProvider Time => _source.Time;

    /// <summary>Returns the value at the time of the call or later.</summary>
    public ValueTask<T> GetAsync(CancellationToken cancellationToken) => GetAsync(_source.Versions.ReadAsync, cancellationToken);

    /// <param name="readVersion">Reads the version that the result must have.</param>
    public async ValueTask<T> GetAsync(Func<Task<long>> readVersion, CancellationToken cancellationToken)
    {
        var known = _entry?.Version.Total;
        var version = await readVersion();

        // The version falls after a restore or a failover.
        if (version < known)
            return (await UpdateAsync(cancellationToken)).Value;

        if (_entry is not { } entry || entry.Version.Total < version)
            entry = await _update.JoinAsync().WaitAsync(cancellationToken);

        // An update that was already running can be too old.
        return entry.Version.Total >= version ? entry.Value : (await UpdateAsync(cancellationToken)).Value;
    }

    /// <summary>Returns the result of a read that starts after this call, even if the version is unchanged.</summary>
    public async Task<(long Version, T Value)> UpdateAsync(CancellationToken cancellationToken)
    {
        var asked = Time.GetTimestamp();
        while (true)
        {
            var entry = await _update.JoinAsync().WaitAsync(cancellationToken);
            if (entry.Timestamp >= asked)
                return (entry.Version.Total, entry.Value);
        }
    }

    /// <summary>Whether there is a value whose last read started at least this long ago.</summary>
    public bool IsOlderThan(TimeSpan age) => _entry is { } entry && Time.GetElapsedTime(entry.Timestamp) >= age;

    /// <summary>Starts a complete read, unless one is running. The current value stays in use meanwhile, and if the read fails.</summary>
    protected void LoadInBackground() => _ = _load.JoinAsync();

    protected abstract Task<T> LoadAsync(TContext db);

    /// <summary>
    /// Adds the changes to a value. By default, it is read again. Null means that it is too large, and is only read in the background.
    /// </summary>
    /// <param name="since">The UTC time of the previous read; null if no change was counted after it.</param>
    protected virtual Task<T> ApplyChangesAsync(TContext db, T old, DateTime? since) =>
        since is null || old is null ? Task.FromResult(old) : LoadAsync(db);

    /// <summary>Whether the applied changes have made a value so slow that it should be reloaded early.</summary>
    protected virtual bool IsFragmented(T value) => false;

    private async Task<Entry> LoadEntryAsync()
    {
        var (timestamp, now) = (Time.GetTimestamp(), Time.GetUtcNow().UtcDateTime);
        var loaded = await _source.Versions.ReadWithVersionAsync(
            async (db, version) => new Entry(version, await LoadAsync(db), now, timestamp, version.Migrations)
        );
        _entry = loaded;
        return loaded;
    }

    private async Task<Entry> UpdateEntryAsync()
    {
        if (_entry is not { } old || await TryUpdateAsync(old) is not { } updated)
            return await _load.JoinAsync();

        // Keep a value that was loaded in the meantime.
        Interlocked.CompareExchange(ref _entry, updated, old);
        if (updated.Version.Migrations != _entry!.LoadedMigrations)
            LoadInBackground();
        return updated;
    }

    /// <returns>Null if the database was restored.</returns>
    private Task<Entry?> TryUpdateAsync(Entry old)
    {
        var (timestamp, now) = (Time.GetTimestamp(), Time.GetUtcNow().UtcDateTime);
        return _source.Versions.ReadWithVersionAsync<Entry?>(
            async (db, version) =>
            {
                if (!version.Continues(old.Version))
                    return null;

                var value = await ApplyChangesAsync(db, old.Value, since: version == old.Version ? null : old.ReadAt);
                return new Entry(version, value, now, timestamp, old.LoadedMigrations);
            }
        );
    }

    /// <param name="ReadAt">The start of the read, for comparisons with stored rows.</param>
    /// <param name="Timestamp">The same time for ages, which must not depend on corrections of the clock.</param>
    /// <param name="LoadedMigrations">That part of the version at the last complete read. Updates repeat a read until it succeeds.</param>
    private sealed record Entry(DataVersion Version, T Value, DateTime ReadAt, long Timestamp, long LoadedMigrations);
}
