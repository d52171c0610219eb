using ProductPlatform.Database.Changes;

namespace ProductPlatform.Database.Pictures;

/// <param name="Gallery">The addresses of the further pictures as JSON.</param>
public sealed record PictureRow(int Id, string Image, string? Gallery);

/// <summary>Knows which uploaded pictures the products have. It uses no memory before the first request for a picture.</summary>
/// <remarks>Updates change the set instead of copying it. They only read rows again, so they can run more than once.</remarks>
public abstract class PictureIndex<TContext>(CacheSource<TContext> source) : LiveCache<TContext, PictureSet>(source)
    where TContext : DbContext
{
    private const int RowsPerQuery = 1000;

    /// <summary>No product has this ID.</summary>
    private const int OtherTexts = int.MinValue;

    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(1);

    /// <summary>Known pictures are also served while the database is slow or unavailable.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromMilliseconds(250);

    private volatile Refresh? _refresh;

    /// <summary>A picture that has left within the last second can still be found. A new one is found at once.</summary>
    public async ValueTask<bool> ContainsAsync(string name, CancellationToken cancellationToken)
    {
        if (Last is not null)
        {
            await RefreshAsync();
            if (Last.Contains(name))
                return true;
        }

        return (await GetAsync(cancellationToken)).Contains(name);
    }

    /// <summary>Returns the products after an ID, in the order of their IDs.</summary>
    protected abstract IQueryable<PictureRow> After(TContext db, int id);

    protected abstract IQueryable<PictureRow> Find(TContext db, IReadOnlyList<int> ids);

    /// <summary>Returns the IDs of changed products, including those that are gone.</summary>
    protected abstract IQueryable<int> ChangedSince(TContext db, DateTime since);

    /// <summary>Returns further texts with addresses of pictures. Their changes must be counted like those of products.</summary>
    protected virtual Task<List<string?>> ReadOtherTextsAsync(TContext db) => Task.FromResult<List<string?>>([]);

    protected override async Task<PictureSet> LoadAsync(TContext db)
    {
        var pictures = new PictureSet();
        for (var last = 0; await After(db, last).Take(RowsPerQuery).ToListAsync() is [_, ..] rows; last = rows[^1].Id)
            rows.ForEach(row => pictures.Replace(row.Id, row.Image, row.Gallery));
        return await ReadAgainAsync(db, pictures, []);
    }

    protected override async Task<PictureSet> ApplyChangesAsync(TContext db, PictureSet old, DateTime? since) =>
        since is { } last ? await ReadAgainAsync(db, old, await ChangedSince(db, last - ChangeCounter.MaxDelay).ToListAsync()) : old;

    private async Task<PictureSet> ReadAgainAsync(TContext db, PictureSet pictures, IEnumerable<int> changed)
    {
        foreach (var ids in changed.Chunk(RowsPerQuery))
        {
            var rows = await Find(db, ids).ToDictionaryAsync(row => row.Id);
            foreach (var id in ids)
                pictures.Replace(id, rows.TryGetValue(id, out var row) ? [row.Image, row.Gallery] : []);
        }

        pictures.Replace(OtherTexts, await ReadOtherTextsAsync(db));
        return pictures;
    }

    private async ValueTask RefreshAsync()
    {
        if (_refresh is not { } refresh || (refresh.Read.IsCompleted && Time.GetElapsedTime(refresh.Started) > MaxAge))
            _refresh = refresh = new Refresh(GetAsync(CancellationToken.None).AsTask(), Time.GetTimestamp());

        var remaining = MaxWait - Time.GetElapsedTime(refresh.Started);
        if (!refresh.Read.IsCompleted && remaining > TimeSpan.Zero)
            await refresh.Read.WaitAsync(remaining).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private sealed record Refresh(Task Read, long Started);
}
