namespace ProductPlatform.Database.Changes;

/// <summary>
/// Keeps an immutable copy of all products in memory, and applies the changes of the database to it. Callers share the reads, and each gets all
/// counted changes that were committed before its call (docs/decisions.md#copies-that-follow-the-database).
/// </summary>
public abstract class LiveCopy<TContext, T>(VersionReader<TContext> versions, TimeProvider time)
    where TContext : DbContext
    where T : class
{
    /// <summary>With more changes, reading all products again is faster.</summary>
    protected const int MaxChanges = 100_000;

    /// <summary>A larger step of the version comes from a restore (ChangeCounter.InvalidateCopiesAsync).</summary>
    private const int MaxVersionStep = 10_000_000;

    /// <summary>Longer than a transaction takes, and than the clocks of two servers differ.</summary>
    protected static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(2);

    /// <summary>The history from which changes are read is kept for at least a day.</summary>
    private static readonly TimeSpan MaxChangeAge = TimeSpan.FromHours(23);

    private static readonly TimeSpan MinLongListAge = TimeSpan.FromSeconds(10);

    /// <summary>Longer lists are read less often: one with a million products every ten minutes.</summary>
    private static readonly TimeSpan AgePerProduct = TimeSpan.FromMicroseconds(600);

    private readonly Lock _lock = new();
    private volatile Copy? _copy;
    private Task<Copy>? _updating;
    private Task<Copy>? _loading;

    /// <summary>A list with fewer products is read again as a whole after each change, and when it is <see cref="ShortListAge"/> old.</summary>
    protected abstract int MinLongList { get; }

    protected abstract TimeSpan ShortListAge { get; }

    /// <summary>The copy that was read last, whatever its age is.</summary>
    protected T? Last => _copy?.Value;

    /// <summary>Starts reading the products, so that the first caller doesn't have to wait. If that fails, the caller starts again.</summary>
    public void Prepare()
    {
        if (_copy is null)
            _ = Share(ref _loading, LoadCopyAsync);
    }

    protected abstract int Count(T copy);

    protected abstract Task<T> LoadAsync(TContext db);

    /// <param name="since">The time of the previous read, by this machine's clock; null if no change was counted after it.</param>
    /// <returns>Null if there are more than <see cref="MaxChanges"/>.</returns>
    protected abstract Task<T?> UpdateAsync(TContext db, T old, DateTime? since);

    /// <summary>Returns the products at the time of the call or later.</summary>
    protected ValueTask<T> GetAsync(CancellationToken cancellationToken) =>
        GetAsync(versions.ReadAsync, TimeSpan.MaxValue, cancellationToken);

    /// <param name="readVersion">Reads the version that the result must have.</param>
    /// <param name="maxAge">How long before the call the last update may have started. It matters for changes that aren't counted.</param>
    protected async ValueTask<T> GetAsync(Func<Task<long>> readVersion, TimeSpan maxAge, CancellationToken cancellationToken)
    {
        var asked = time.GetTimestamp();
        var known = _copy?.Version;
        var version = await readVersion();

        // The version decreases after a restore or a failover.
        if (version < known)
            maxAge = TimeSpan.Zero;

        var copy = _copy;
        if (copy is not null && time.GetElapsedTime(copy.LoadedAt) > GetReloadAge(copy))
        {
            // A long list stays in use while it is read again.
            var loading = Share(ref _loading, LoadCopyAsync);
            copy = IsShort(copy) ? await loading.WaitAsync(cancellationToken) : copy;
        }

        // A shared update can have started before this call.
        while (copy is null || copy.Version < version || time.GetElapsedTime(copy.Start.Timestamp, asked) > maxAge)
        {
            copy = await Share(ref _updating, UpdateCopyAsync).WaitAsync(cancellationToken);
            if (copy.Version < version)
                version = Math.Min(version, await versions.ReadAsync());
        }

        return copy.Value;
    }

    private bool IsShort(Copy copy) => Count(copy.Value) < MinLongList;

    /// <summary>Changes that were made directly in the database are found after this time.</summary>
    private TimeSpan GetReloadAge(Copy copy) => IsShort(copy) ? ShortListAge : MinLongListAge + Count(copy.Value) * AgePerProduct;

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

    private async Task<Copy> UpdateCopyAsync()
    {
        var start = Moment.Now(time);
        if (_copy is { } old && start.Utc - old.Start.Utc < MaxChangeAge)
        {
            var (version, value) = await versions.ReadWithVersionAsync((db, current) => TryUpdateAsync(db, old, current));
            if (value is not null)
            {
                var updated = new Copy(version, value, start, old.LoadedAt);

                // Keep a list that was read again in the meantime.
                Interlocked.CompareExchange(ref _copy, updated, old);
                return updated;
            }
        }

        return await Share(ref _loading, LoadCopyAsync);
    }

    private async Task<T?> TryUpdateAsync(TContext db, Copy old, long version) =>
        (version - old.Version) switch
        {
            0 => await UpdateAsync(db, old.Value, since: null),
            > 0 and <= MaxVersionStep when !IsShort(old) => await UpdateAsync(db, old.Value, old.Start.Utc),
            _ => null,
        };

    private async Task<Copy> LoadCopyAsync()
    {
        var start = Moment.Now(time);
        var (version, value) = await versions.ReadWithVersionAsync(LoadAsync);
        var copy = new Copy(version, value, start, time.GetTimestamp());
        _copy = copy;
        return copy;
    }

    /// <param name="Start">The time from which later changes are missing.</param>
    /// <param name="LoadedAt">The timestamp at which all products were last read.</param>
    private sealed record Copy(long Version, T Value, Moment Start, long LoadedAt);

    /// <summary>A time for comparisons with stored rows, and for ages, which must not depend on corrections of the clock.</summary>
    private readonly record struct Moment(DateTime Utc, long Timestamp)
    {
        internal static Moment Now(TimeProvider time) => new(time.GetUtcNow().UtcDateTime, time.GetTimestamp());
    }
}
