namespace Admin.Data.Pictures;

public sealed record DownloadCounts(int Waiting, int Copied, int Failed);

/// <summary>The queue of pictures to copy. It is a table, so that any replica can work on it, also after a restart.</summary>
public sealed class PendingDownloads(AdminDbContext db, TimeProvider time)
{
    /// <summary>Longer than a download and a conversion can take.</summary>
    public static readonly TimeSpan Lease = TimeSpan.FromMinutes(2);

    private const int ProductsPerTransaction = 200;

    private DateTime Now => time.GetUtcNow().UtcDateTime;

    /// <summary>Orders the copies of these products' pictures. An order that waits isn't repeated, and a finished one is replaced.</summary>
    /// <param name="isElsewhere">Whether an address needs a copy.</param>
    /// <returns>The number of pictures that now wait.</returns>
    public async Task<int> AddAsync(
        IEnumerable<int> products,
        Func<string, bool> isElsewhere,
        string actor,
        CancellationToken cancellationToken
    )
    {
        var count = 0;
        foreach (var ids in products.Distinct().Order().Chunk(ProductsPerTransaction))
            count += await db.InTransactionAsync(token => AddChunkAsync(ids, isElsewhere, actor, token), cancellationToken);

        return count;
    }

    /// <summary>Takes the oldest orders for the time of the <see cref="Lease"/>. No other process gets them meanwhile.</summary>
    public async Task<List<PictureCopy>> TakeAsync(int count, CancellationToken cancellationToken)
    {
        var now = Now;
        var due = await db
            .PictureCopies.AsNoTracking()
            .Where(copy => copy.FinishedAt == null && copy.DueAt <= now)
            .OrderBy(copy => copy.DueAt)
            .ThenBy(copy => copy.Id)
            .Take(count)
            .ToListAsync(cancellationToken);
        List<PictureCopy> taken = [];
        foreach (var order in due)
        {
            var changed = await db
                .PictureCopies.Where(copy => copy.Id == order.Id && copy.FinishedAt == null && copy.DueAt == order.DueAt)
                .ExecuteUpdateAsync(
                    set => set.SetProperty(copy => copy.DueAt, now + Lease).SetProperty(copy => copy.Attempts, order.Attempts + 1),
                    cancellationToken
                );
            if (changed > 0)
                taken.Add(order);
        }

        return taken;
    }

    /// <summary>Gives an order back when the process stops. It doesn't count as an attempt.</summary>
    public Task ReturnAsync(PictureCopy order, CancellationToken cancellationToken) =>
        db
            .PictureCopies.Where(copy => copy.Id == order.Id)
            .ExecuteUpdateAsync(
                set => set.SetProperty(copy => copy.DueAt, order.DueAt).SetProperty(copy => copy.Attempts, order.Attempts),
                cancellationToken
            );

    /// <param name="failure">Null if the picture is copied.</param>
    public Task FinishAsync(PictureCopy order, string? failure, CancellationToken cancellationToken) =>
        db
            .PictureCopies.Where(copy => copy.Id == order.Id)
            .ExecuteUpdateAsync(
                set => set.SetProperty(copy => copy.FinishedAt, Now).SetProperty(copy => copy.Failure, failure),
                cancellationToken
            );

    public async Task<DownloadCounts> CountAsync(CancellationToken cancellationToken) =>
        await db
            .PictureCopies.GroupBy(_ => 1)
            .Select(all => new DownloadCounts(
                all.Count(copy => copy.FinishedAt == null),
                all.Count(copy => copy.FinishedAt != null && copy.Failure == null),
                all.Count(copy => copy.Failure != null)
            ))
            .SingleOrDefaultAsync(cancellationToken)
        ?? new DownloadCounts(0, 0, 0);

    private async Task<int> AddChunkAsync(int[] ids, Func<string, bool> isElsewhere, string actor, CancellationToken cancellationToken)
    {
        // The locks keep two requests from ordering the same copies.
        var products = await db.LockProductsAsync(ids, cancellationToken);
        var orders = db.PictureCopies.Where(copy => ids.Contains(copy.ProductId));
        await orders.Where(copy => copy.FinishedAt != null).ExecuteDeleteAsync(cancellationToken);
        var waiting = (await orders.AsNoTracking().ToListAsync(cancellationToken)).Select(copy => (copy.ProductId, copy.Address)).ToList();
        var now = Now;
        var added = products
            .SelectMany(
                product => product.Content.GetPictures().Where(isElsewhere),
                (product, address) => (ProductId: product.Id, Address: address)
            )
            .Except(waiting)
            .Select(picture => new PictureCopy
            {
                ProductId = picture.ProductId,
                Address = picture.Address,
                Actor = actor.Truncate(150),
                CreatedAt = now,
                DueAt = now,
            })
            .ToList();
        await db.InsertAsync(added, cancellationToken);
        return added.Count + waiting.Count;
    }
}
