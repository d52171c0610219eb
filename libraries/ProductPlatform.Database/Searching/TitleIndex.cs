using ProductPlatform.Database.Changes;
using ProductPlatform.Search;

namespace ProductPlatform.Database.Searching;

/// <summary>
/// Searches titles in memory, at every size of the catalogue, so that no database decides what matches. Every search first reads the
/// changes that were committed before it (docs/contribute/decisions.md#search-in-memory).
/// </summary>
public abstract class TitleIndex<TContext>(CacheSource<TContext> source) : LiveCache<TContext, TitleList>(source)
    where TContext : DbContext
{
    /// <summary>For its retries, EF Core keeps the whole result of a query in memory.</summary>
    private const int RowsPerQuery = 2000;

    /// <summary>With more changes, reading all titles again is faster.</summary>
    private const int MaxChanges = 100_000;

    /// <summary>Finds the products that match. The first search waits until the titles are read.</summary>
    public async Task<TitleMatches> FindAsync(TitleQuery query, CancellationToken cancellationToken) =>
        (await GetAsync(cancellationToken)).Find(query);

    /// <summary>Starts a search that can also find similar titles. The first search waits until the titles are read.</summary>
    public async Task<TitleSearch> StartSearchAsync(TitleQuery query, CancellationToken cancellationToken) =>
        new(await GetAsync(cancellationToken), query);

    /// <summary>Returns the number of titles if they are in memory. Otherwise, it starts reading them.</summary>
    public async Task<int?> TryCountAsync(CancellationToken cancellationToken)
    {
        if (Last is not null)
            return (await GetAsync(cancellationToken)).Count;

        LoadInBackground();
        return null;
    }

    /// <summary>Returns the titles of all products with a higher ID, sorted by ID.</summary>
    protected abstract IQueryable<TitleRow> After(TContext db, int id);

    /// <summary>Returns the products that were changed since a time, including those that have left the list.</summary>
    protected abstract IQueryable<TitleRow> ChangedSince(TContext db, DateTime since);

    protected override Task<TitleList> LoadAsync(TContext db) => TitleList.ReadAsync(ReadAllAsync(db));

    protected override async Task<TitleList> ApplyChangesAsync(TContext db, TitleList old, DateTime? since)
    {
        var changes = since is { } last ? await ChangedSince(db, last - ChangeCounter.MaxDelay).Take(MaxChanges + 1).ToListAsync() : [];
        return changes.Count <= MaxChanges ? old.Apply(changes) : await LoadAsync(db);
    }

    protected override bool IsFragmented(TitleList value) => value.IsFragmented;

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
}
