using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;

namespace Admin.Data.Products;

/// <param name="Hidden">The IDs of the products that were visible in Admin, although Main had removed them later.</param>
public sealed record ResyncResult(int Announced, int Deleted, IReadOnlyList<int> Hidden);

/// <summary>
/// Publishes every product again, so that Main's copy becomes correct. Main ignores events that are not newer than its copy, so each event
/// gets a version above those of Admin and Main. The history gets entries only for the products that it hides.
/// </summary>
public sealed class ProductResync(AdminDbContext db, TimeProvider time)
{
    private const int BatchSize = 200;

    /// <summary>Higher IDs in Main don't affect the next ID in Admin, so that a damaged row can't use up the available IDs.</summary>
    private const int MaxTrustedId = int.MaxValue / 2;

    /// <summary>Writes the events to the outbox, which Admin.Api publishes.</summary>
    /// <param name="main">The products in Main by ID. Read them immediately before this call.</param>
    public async Task<ResyncResult> RunAsync(IReadOnlyDictionary<int, MainProduct> main, CancellationToken cancellationToken)
    {
        await ReserveIdsAsync(main, cancellationToken);
        var hidden = await HideRemovedAsync(main, cancellationToken);

        var (announced, last, count) = (0, 0, BatchSize);
        while (count == BatchSize)
        {
            (last, count) = await AnnounceAsync(last, main, cancellationToken);
            announced += count;
        }

        var deleted = 0;
        foreach (var batch in (await FindDeletedAsync(main, cancellationToken)).Chunk(BatchSize))
            deleted += await AnnounceDeletedAsync(batch, main, cancellationToken);

        return new ResyncResult(announced, deleted, hidden);
    }

    /// <summary>
    /// Ensures that new products get IDs above those in Main. Main can have IDs that Admin never used, for example after Admin's database
    /// was restored from a backup. These products are deleted in Main. A new product with such an ID would start with a lower version than
    /// the deletion, and Main would ignore it.
    /// </summary>
    private async Task ReserveIdsAsync(IReadOnlyDictionary<int, MainProduct> main, CancellationToken cancellationToken)
    {
        var highest = main.Keys.Where(id => id <= MaxTrustedId).DefaultIfEmpty().Max();
        var given = Math.Max(
            await db.Products.MaxAsync(product => (int?)product.Id, cancellationToken) ?? 0,
            await db.ProductHistory.MaxAsync(revision => (int?)revision.ProductId, cancellationToken) ?? 0
        );
        if (highest > given)
            await db.ReserveProductIdsAsync(highest, cancellationToken);
    }

    /// <summary>
    /// Hides the products that were hidden or deleted after the backup from which Admin was restored. The shop would otherwise show them
    /// again. This must precede the announcements, whose versions pass those of Main.
    /// </summary>
    private async Task<List<int>> HideRemovedAsync(IReadOnlyDictionary<int, MainProduct> main, CancellationToken cancellationToken)
    {
        var visible = await db
            .Products.Where(product => product.HiddenAt == null)
            .OrderBy(product => product.Id)
            .Select(product => new { product.Id, product.Version })
            .ToListAsync(cancellationToken);
        var store = new ProductStore(db, time);
        var hide = new ProductUpdate(content => content, Actor: "resync") { IsHidden = true };
        List<int> hidden = [];
        foreach (var product in visible.Where(product => main.GetValueOrDefault(product.Id)?.IsRemovedSince(product.Version) == true))
        {
            var change = await store.UpdateAsync(product.Id, hide, ProductStore.HasVersion(product.Version), cancellationToken);
            if (change.Outcome == ProductChangeOutcome.Done)
                hidden.Add(product.Id);
        }

        return hidden;
    }

    private Task<(int Last, int Count)> AnnounceAsync(
        int after,
        IReadOnlyDictionary<int, MainProduct> main,
        CancellationToken cancellationToken
    ) =>
        db.InTransactionAsync(
            async token =>
            {
                // The lock lasts until the commit: a concurrent change waits and gets the next version.
                var products = await db
                    .Products.FromSql($"SELECT * FROM product WHERE id > {after} ORDER BY id LIMIT {BatchSize} FOR UPDATE")
                    .ToListAsync(token);
                var now = time.GetUtcNow().UtcDateTime;
                foreach (var product in products)
                {
                    product.Version = ProductVersions.Next(product.Version, main.GetValueOrDefault(product.Id)?.Version ?? 0);
                    // After Admin was restored from a backup, Main can have details that Admin never saw.
                    product.AddMembers(main.GetValueOrDefault(product.Id)?.Filled ?? MemberSet.None);
                    db.Outbox.Add(AnnouncedProduct.From(product).CreateEvent(now));
                }

                await db.SaveChangesAsync(token);
                return (products.Select(product => product.Id).DefaultIfEmpty().Max(), products.Count);
            },
            cancellationToken
        );

    /// <summary>Returns the IDs that Main or the history contains but Admin doesn't, except those already deleted in Main.</summary>
    private async Task<List<int>> FindDeletedAsync(IReadOnlyDictionary<int, MainProduct> main, CancellationToken cancellationToken)
    {
        var known = await db.Products.Select(product => product.Id).ToHashSetAsync(cancellationToken);
        var once = await db.ProductHistory.Select(revision => revision.ProductId).Distinct().ToListAsync(cancellationToken);
        return [.. main.Keys.Union(once).Except(known).Where(id => main.GetValueOrDefault(id) is not { Deleted: true }).Order()];
    }

    private Task<int> AnnounceDeletedAsync(int[] ids, IReadOnlyDictionary<int, MainProduct> main, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                await db.LockHistoryAsync(ids, token);

                // Products that were restored in the meantime have been announced by the restore.
                var present = await db.Products.Where(product => ids.Contains(product.Id)).Select(product => product.Id).ToListAsync(token);
                var now = time.GetUtcNow().UtcDateTime;
                var gone = ids.Except(present).ToList();

                // Read the last entries only now: a deletion adds an entry without taking the lock, but a deleted product can't be deleted
                // again.
                var last = await db.LockLastEntriesAsync(gone, token);
                foreach (var id in gone)
                {
                    var deletion = last.GetValueOrDefault(id);
                    var version = ProductVersions.Next(deletion?.Version ?? 0, main.GetValueOrDefault(id)?.Version ?? 0);
                    db.Outbox.Add(OutgoingEvents.ProductDeleted(id, version, now));
                    if (deletion is not null)
                    {
                        // Store the version in the history entry of the deletion, because a restore continues from it.
                        await db
                            .ProductHistory.Where(entry => entry.Id == deletion.Id)
                            .ExecuteUpdateAsync(entry => entry.SetProperty(e => e.Version, version), token);
                    }
                }

                await db.SaveChangesAsync(token);
                return gone.Count;
            },
            cancellationToken
        );
}
