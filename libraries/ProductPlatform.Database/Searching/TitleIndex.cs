using ProductPlatform.Database.Changes;

namespace ProductPlatform.Database.Searching;

/// <summary>
/// Searches titles in memory, at every size of the catalogue, so that no database decides what matches. Every search first reads the
/// changes that were committed before it (docs/decisions.md#search-in-memory).
/// </summary>
public abstract class TitleIndex<TContext>(VersionReader<TContext> versions, TimeProvider time)
    where TContext : DbContext
{
    /// <summary>A list with fewer titles is read again as a whole, which also finds changes that were made with SQL.</summary>
    private const int MinLongList = 10_000;

    /// <summary>For its retries, EF Core keeps the whole result of a query in memory.</summary>
    private const int RowsPerQuery = 2000;

    /// <summary>With more changes, reading all titles again is faster.</summary>
    private const int MaxChanges = 100_000;

    /// <summary>A larger step of the version comes from a restore (ChangeCounter.InvalidateCopiesAsync).</summary>
    private const int MaxVersionStep = 10_000_000;

    /// <summary>Longer than a transaction takes, and than the clocks of two servers differ.</summary>
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(2);

    /// <summary>The history from which changes are read is kept for at least a day.</summary>
    private static readonly TimeSpan MaxChangeAge = TimeSpan.FromHours(23);

    private static readonly TimeSpan ShortListAge = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MinLongListAge = TimeSpan.FromSeconds(10);

    /// <summary>Longer lists are read less often: one with a million titles every ten minutes.</summary>
    private static readonly TimeSpan AgePerTitle = TimeSpan.FromMicroseconds(600);

    private readonly Lock _lock = new();
    private volatile Copy? _copy;
    private Task<Copy>? _updating;
    private Task<Copy>? _loading;

    /// <summary>Finds the products that match. The first search waits until the titles are read.</summary>
    public async Task<TitleMatches> FindAsync(TitleQuery query, CancellationToken cancellationToken) =>
        (await GetTitlesAsync(cancellationToken)).Find(query);

    /// <summary>Starts a search that can also find similar titles. The first search waits until the titles are read.</summary>
    public async Task<TitleSearch> StartSearchAsync(TitleQuery query, CancellationToken cancellationToken) =>
        new(await GetTitlesAsync(cancellationToken), query);

    /// <summary>Starts reading the titles, so that the first search doesn't have to wait.</summary>
    public void Prepare()
    {
        if (_copy is null)
            _ = Share(ref _loading, LoadAsync);
    }

    /// <summary>Returns the number of titles if a long list is in memory, which is faster than counting in the database.</summary>
    public async Task<int?> TryCountAsync(CancellationToken cancellationToken)
    {
        Prepare();
        return _copy is { IsShort: false } ? (await GetTitlesAsync(cancellationToken)).Count : null;
    }

    /// <summary>Returns the titles of all products with a higher ID, sorted by ID.</summary>
    protected abstract IQueryable<TitleRow> After(TContext db, int id);

    /// <summary>Returns the products that were changed since a time, including those that have left the list.</summary>
    protected abstract IQueryable<TitleRow> ChangedSince(TContext db, DateTime since);

    /// <summary>Returns the titles at the time of the call or later.</summary>
    private async Task<TitleList> GetTitlesAsync(CancellationToken cancellationToken)
    {
        var version = await versions.ReadAsync();
        var copy = _copy;
        if (copy is not null && time.GetElapsedTime(copy.LoadedAt) > copy.MaxAge)
        {
            // A long list stays in use while it is read again.
            var loading = Share(ref _loading, LoadAsync);
            copy = copy.IsShort ? await loading.WaitAsync(cancellationToken) : copy;
        }

        // A shared update can have started before this call. After a failover, the version can also have decreased.
        while (copy is null || copy.Version < version)
        {
            copy = await Share(ref _updating, UpdateAsync).WaitAsync(cancellationToken);
            if (copy.Version < version)
                version = Math.Min(version, await versions.ReadAsync());
        }

        return copy.Titles;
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

    private async Task<Copy> UpdateAsync()
    {
        var at = time.GetUtcNow().UtcDateTime;
        if (_copy is { IsShort: false } old && at - old.At < MaxChangeAge)
        {
            var (version, changes) = await versions.ReadWithVersionAsync(db =>
                ChangedSince(db, old.At - MaxDelay).Take(MaxChanges + 1).ToListAsync()
            );
            if (changes.Count <= MaxChanges && version - old.Version <= MaxVersionStep)
            {
                var updated = old with { Version = version, At = at, Titles = old.Titles.Apply(changes) };

                // Keep a list that was read again in the meantime.
                Interlocked.CompareExchange(ref _copy, updated, old);
                return updated;
            }
        }

        return await Share(ref _loading, LoadAsync);
    }

    private async Task<Copy> LoadAsync()
    {
        var at = time.GetUtcNow().UtcDateTime;
        var (version, titles) = await versions.ReadWithVersionAsync(db => TitleList.ReadAsync(ReadAllAsync(db)));
        var copy = new Copy(version, at, titles, time.GetTimestamp());
        _copy = copy;
        return copy;
    }

    private async IAsyncEnumerable<TitleRow> ReadAllAsync(TContext db)
    {
        var last = 0;
        while (true)
        {
            var rows = await After(db, last).Take(RowsPerQuery).ToListAsync();
            foreach (var row in rows)
                yield return row;
            if (rows.Count < RowsPerQuery)
                yield break;

            last = rows[^1].Id;
        }
    }

    /// <param name="At">The time from which later changes are missing.</param>
    private sealed record Copy(long Version, DateTime At, TitleList Titles, long LoadedAt)
    {
        internal bool IsShort => Titles.Count < MinLongList;

        /// <summary>Changes that were made directly in the database are found after this time.</summary>
        internal TimeSpan MaxAge => IsShort ? ShortListAge : MinLongListAge + Titles.Count * AgePerTitle;
    }
}
