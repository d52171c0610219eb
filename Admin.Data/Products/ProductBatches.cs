using Admin.Data.Actions;

namespace Admin.Data.Products;

/// <summary>
/// Changes many products at once. Each operation is one transaction, so it is saved whole or not at all. As in <see cref="ProductStore"/>,
/// each change has a history entry and an event.
/// </summary>
public sealed class ProductBatches(AdminDbContext db, TimeProvider time)
{
    private DateTime Now => ProductJournal.GetNow(time);

    /// <summary>Changes the existing products among <paramref name="ids"/>.</summary>
    /// <param name="change">Gets the values of a locked product. If it returns the same values, the product gets no new version.</param>
    /// <param name="isAbandoned">Asked after the last product. If it returns true, nothing is saved.</param>
    public async Task<BatchChange> ApplyAsync(
        IReadOnlyCollection<int> ids,
        Func<ProductEdit, ProductEdit> change,
        string actor,
        CancellationToken cancellationToken,
        Func<bool>? isAbandoned = null
    )
    {
        var (changed, at) = await ChangeEachAsync(ids, actor, TryChange, isAbandoned, cancellationToken);
        return new BatchChange(changed, at);

        bool TryChange(ProductJournal journal, Product product)
        {
            var current = ProductEdit.From(product);
            var edit = change(current);
            if (edit == current)
                return false;

            journal.Update(product, edit.Content, edit.IsHidden);
            return true;
        }
    }

    /// <summary>Deletes the existing products among <paramref name="ids"/>.</summary>
    public async Task<Deletion> DeleteAsync(IReadOnlyCollection<int> ids, string actor, CancellationToken cancellationToken)
    {
        var (count, at) = await ChangeEachAsync(ids, actor, Delete, isAbandoned: null, cancellationToken);
        return new Deletion(count, at);

        static bool Delete(ProductJournal journal, Product product)
        {
            journal.Delete(product);
            return true;
        }
    }

    /// <summary>Returns the products that were deleted together, at the time that <see cref="DeleteAsync"/> returned.</summary>
    public Task<List<int>> FindDeletedAsync(DateTime at, string actor, CancellationToken cancellationToken) =>
        db
            .ProductHistory.Where(entry => entry.Kind == RevisionKind.Deleted && entry.ChangedAt == at && entry.Actor == actor)
            .Select(entry => entry.ProductId)
            .ToListAsync(cancellationToken);

    /// <summary>Returns what <see cref="RestoreAsync"/> would do now. It locks and saves nothing.</summary>
    public async Task<Restoration> PreviewRestoreAsync(IReadOnlyCollection<int> ids, CancellationToken cancellationToken)
    {
        var planner = new RestorePlanner(db, Now);
        foreach (var chunk in ProductChunks.Split(ids))
        {
            var entries = await db
                .ProductHistory.AsNoTracking()
                .Where(entry => chunk.Contains(entry.ProductId))
                .OrderBy(entry => entry.ProductId)
                .ThenBy(entry => entry.Version)
                .ToListAsync(cancellationToken);
            await planner.AddAsync(entries, cancellationToken);
        }

        return planner.Result;
    }

    /// <summary>Restores deleted products with their IDs and likes. IDs of existing or unknown products are ignored.</summary>
    public Task<Restoration> RestoreAsync(IReadOnlyCollection<int> ids, string actor, CancellationToken cancellationToken) =>
        db.InProductTransactionAsync(
            async token =>
            {
                var now = Now;
                var planner = new RestorePlanner(db, now);
                var journal = new ProductJournal(db, actor, now);
                foreach (var (index, chunk) in ProductChunks.Split(ids).Index())
                {
                    await db.ReportProgressAsync(index * ProductChunks.Size, ids.Count, token);
                    var products = await planner.AddAsync(await db.LockHistoryAsync(chunk, token), token);
                    db.Products.AddRange(products);
                    await db.SaveWithoutCountingAsync(token);
                    db.ChangeTracker.Clear();
                    products.ForEach(journal.AddRestored);
                    await journal.SaveChunkAsync(token);
                }

                await journal.FinishAsync(token);
                return planner.Result;
            },
            cancellationToken
        );

    /// <summary>Deletes and returns the products that meet a condition. Call it in a transaction.</summary>
    internal async Task<List<Product>> DeleteWhereAsync(
        IReadOnlyCollection<int> ids,
        Func<Product, bool> condition,
        string actor,
        CancellationToken cancellationToken
    )
    {
        var products = (await db.LockProductsAsync(ids, cancellationToken)).Where(condition).ToList();
        var journal = new ProductJournal(db, actor, Now);
        products.ForEach(journal.Delete);
        await journal.FinishAsync(cancellationToken);
        return products;
    }

    /// <param name="tryChange">Gets each locked product, and returns whether it has changed it.</param>
    private Task<(int Changed, DateTime At)> ChangeEachAsync(
        IReadOnlyCollection<int> ids,
        string actor,
        Func<ProductJournal, Product, bool> tryChange,
        Func<bool>? isAbandoned,
        CancellationToken cancellationToken
    ) =>
        db.InProductTransactionAsync(
            async token =>
            {
                var now = Now;
                var journal = new ProductJournal(db, actor, now);
                var changed = 0;
                foreach (var (index, chunk) in ProductChunks.Split(ids).Index())
                {
                    await db.ReportProgressAsync(index * ProductChunks.Size, ids.Count, token);
                    foreach (var product in await db.LockProductsAsync(chunk, token))
                        changed += tryChange(journal, product) ? 1 : 0;
                    await journal.SaveChunkAsync(token);
                }

                if (isAbandoned?.Invoke() == true)
                    return (Changed: 0, now);

                await journal.FinishAsync(token);
                return (Changed: changed, now);
            },
            cancellationToken,
            commitsIf: result => result.Changed > 0
        );
}
