namespace Admin.Data.Products;

/// <summary>Changes many products at once. As in <see cref="ProductStore"/>, each change has a history entry and an event.</summary>
public sealed class ProductBatches(AdminDbContext db, TimeProvider time)
{
    // Limits the number of locks and the size of the log of a transaction.
    private const int BatchSize = 200;

    private DateTime Now => ProductJournal.GetNow(time);

    /// <summary>Deletes the existing products among <paramref name="ids"/>, in transactions of up to 200 products.</summary>
    public async Task<Deletion> DeleteAsync(IReadOnlyCollection<int> ids, string actor, CancellationToken cancellationToken)
    {
        var now = Now;
        var count = await ChangeEachAsync(ids, _ => true, new ProductJournal(db, actor, now).Delete, cancellationToken);
        return new Deletion(count, now);
    }

    /// <summary>Deletes and returns the products that meet a condition. The caller saves the context in its transaction.</summary>
    internal async Task<List<Product>> DeleteWhereAsync(
        IReadOnlyCollection<int> ids,
        Func<Product, bool> condition,
        string actor,
        CancellationToken cancellationToken
    )
    {
        var products = (await db.LockProductsAsync(ids, cancellationToken)).Where(condition).ToList();
        products.ForEach(new ProductJournal(db, actor, Now).Delete);
        await ProductJournal.SaveAsync(db, cancellationToken);
        return products;
    }

    /// <summary>Changes the products that meet a condition, in transactions of up to 200 products.</summary>
    private async Task<int> ChangeEachAsync(
        IEnumerable<int> ids,
        Func<Product, bool> condition,
        Action<Product> change,
        CancellationToken cancellationToken
    )
    {
        var changed = 0;
        foreach (var chunk in ids.Distinct().Order().Chunk(BatchSize))
        {
            changed += await db.InProductTransactionAsync(
                async _ =>
                {
                    var products = (await db.LockProductsAsync(chunk, cancellationToken)).Where(condition).ToList();
                    products.ForEach(change);
                    await ProductJournal.SaveAsync(db, cancellationToken);
                    await db.SaveChangesAsync(cancellationToken);
                    return products.Count;
                },
                cancellationToken
            );
        }

        return changed;
    }

    /// <summary>Returns the products that were deleted together, at the time that <see cref="DeleteAsync"/> returned.</summary>
    public Task<List<int>> FindDeletedAsync(DateTime at, string actor, CancellationToken cancellationToken) =>
        db
            .ProductHistory.Where(entry => entry.Kind == RevisionKind.Deleted && entry.ChangedAt == at && entry.Actor == actor)
            .Select(entry => entry.ProductId)
            .ToListAsync(cancellationToken);

    /// <summary>Restores deleted products with their IDs and likes. IDs of existing or unknown products are ignored.</summary>
    public async Task<Restoration> RestoreAsync(IReadOnlyCollection<int> ids, string actor, CancellationToken cancellationToken)
    {
        List<Restoration> parts = [];
        var now = Now;
        foreach (var chunk in ids.Distinct().Order().Chunk(BatchSize))
            parts.Add(await db.InProductTransactionAsync(token => RestoreChunkAsync(chunk, actor, now, token), cancellationToken));

        return new Restoration([.. parts.SelectMany(part => part.Products)], [.. parts.SelectMany(part => part.SkusInUse)]);
    }

    private async Task<Restoration> RestoreChunkAsync(int[] ids, string actor, DateTime now, CancellationToken cancellationToken)
    {
        var histories = (await db.LockHistoryAsync(ids, cancellationToken)).GroupBy(entry => entry.ProductId).ToList();
        var present = await db
            .Products.Where(product => ids.Contains(product.Id))
            .Select(product => product.Id)
            .ToHashSetAsync(cancellationToken);
        var products = histories
            .Where(history => !present.Contains(history.Key) && history.Last().Kind == RevisionKind.Deleted)
            .Select(history => Product.Restore([.. history], now))
            .ToList();
        var owners = await Skus.FindOwnersAsync(db, products, cancellationToken);
        List<string> skusInUse = [];
        foreach (var product in products)
        {
            if (product.SkuKey is null || owners.TryAdd(product.SkuKey, product.Id))
                continue;

            skusInUse.Add(product.Sku!);
            product.SetContent(product.Content with { Details = product.Content.Details with { Sku = null } });
        }

        db.Products.AddRange(products);
        products.ForEach(new ProductJournal(db, actor, now).AddRestored);
        await ProductJournal.SaveAsync(db, cancellationToken);
        await db.SaveChangesAsync(cancellationToken);
        return new Restoration(products, skusInUse);
    }

    /// <summary>Changes the products that still have the version of their edit, in transactions of up to 200 products.</summary>
    public async Task<BatchChange> ChangeAsync(IReadOnlyCollection<ProductEdit> edits, string actor, CancellationToken cancellationToken)
    {
        var now = Now;
        var wanted = edits.ToDictionary(edit => edit.Id);
        var journal = new ProductJournal(db, actor, now);
        var changed = await ChangeEachAsync(
            wanted.Keys,
            product => product.Version == wanted[product.Id].Version,
            product => journal.Update(product, wanted[product.Id].Content, wanted[product.Id].IsHidden),
            cancellationToken
        );
        return new BatchChange(changed, edits.Count - changed, now);
    }

    /// <summary>
    /// Undoes the changes that <paramref name="actor"/> made together with <see cref="ChangeAsync"/> or <see cref="ProductImporter"/>;
    /// <paramref name="at"/> is the time that they returned. Products that were added by an import are deleted. Products that have
    /// changed since, or whose previous history entry doesn't exist, are skipped.
    /// </summary>
    /// <param name="mayDelete">Whether the actor is allowed to delete products. If not, added products are kept.</param>
    public async Task<Reversion> RevertAsync(DateTime at, string actor, bool mayDelete, CancellationToken cancellationToken)
    {
        var journal = new ProductJournal(db, actor, Now);
        var all = await db
            .ProductHistory.AsNoTracking()
            .Where(entry => entry.ChangedAt == at && entry.Actor == actor)
            .Where(entry => entry.Kind == RevisionKind.Updated || entry.Kind == RevisionKind.Created)
            .ReadWithPreviousAsync(db, cancellationToken);
        var added = all.Where(entry => entry.Revision.Kind == RevisionKind.Created).Select(entry => entry.Revision.ProductId);
        var deleted = mayDelete ? await ChangeEachAsync(added, IsUnchangedSince, journal.Delete, cancellationToken) : 0;
        var updated = all.Where(entry => entry.Revision.Kind == RevisionKind.Updated && entry.Previous is not null)
            .ToDictionary(entry => entry.Revision.ProductId);
        var blocked = await FindWithSkuInUseAsync(updated.Values.Select(entry => entry.Previous!), cancellationToken);
        var changed = await ChangeEachAsync(
            updated.Keys.Except(blocked.Select(entry => entry.ProductId)),
            IsUnchangedSince,
            Revert,
            cancellationToken
        );
        return new Reversion(changed, deleted, all.Count - changed - deleted - blocked.Count, blocked.ConvertAll(entry => entry.Sku!));

        // The version can't show this, because it also increases when a product is only announced again.
        bool IsUnchangedSince(Product product) => product.UpdatedAt == at;

        void Revert(Product product)
        {
            var previous = updated[product.Id].Previous!;
            journal.Update(product, previous.Content, previous.Hidden);
        }
    }

    /// <summary>Returns the entries whose SKU belongs to another product now.</summary>
    private async Task<List<ProductRevision>> FindWithSkuInUseAsync(
        IEnumerable<ProductRevision> entries,
        CancellationToken cancellationToken
    )
    {
        List<ProductRevision> found = [];
        foreach (var chunk in entries.Where(entry => entry.Sku is not null).Chunk(BatchSize))
        {
            var owners = await Skus.FindOwnersAsync(db, chunk, cancellationToken);
            found.AddRange(chunk.Where(entry => owners.TryGetValue(Skus.GetKey(entry.Sku!), out var owner) && owner != entry.ProductId));
        }

        return found;
    }

    /// <summary>Returns whether at least one of the products that were changed together has not changed since.</summary>
    public async Task<bool> CanUndoAsync(DateTime at, string actor, RevisionKind kind, CancellationToken cancellationToken)
    {
        var entries = db.ProductHistory.Where(entry => entry.Kind == kind && entry.ChangedAt == at && entry.Actor == actor);
        return kind == RevisionKind.Deleted
            ? await entries.AnyAsync(
                entry => !db.ProductHistory.Any(later => later.ProductId == entry.ProductId && later.Version > entry.Version),
                cancellationToken
            )
            : await entries.AnyAsync(
                entry => db.Products.Any(product => product.Id == entry.ProductId && product.UpdatedAt == at),
                cancellationToken
            );
    }
}
