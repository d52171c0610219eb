using System.Runtime.CompilerServices;
using Admin.Data.Actions;
using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>
/// Undoes a change of one or many products, or an import. A change consists of the history entries with one time and one actor.
/// <see cref="UndoStep"/> has the rule for each product.
/// </summary>
public sealed class ProductUndo(AdminDbContext db, TimeProvider time)
{
    /// <summary>Undoes a change of the actor.</summary>
    public Task<Reversion> UndoAsync(DateTime at, string actor, bool mayDelete, CancellationToken cancellationToken) =>
        UndoAsync(at, author: actor, actor, ProductJournal.GetNow(time), mayDelete, cancellationToken);

    /// <summary>Undoes the author's change in one transaction, which the history records as a change of the actor.</summary>
    /// <param name="mayDelete">Whether the actor is allowed to delete products. If not, added products are kept.</param>
    internal Task<Reversion> UndoAsync(
        DateTime at,
        string author,
        string actor,
        DateTime now,
        bool mayDelete,
        CancellationToken cancellationToken
    ) =>
        db.InProductTransactionAsync(
            async token =>
            {
                var result = new Reversion();
                var journal = new ProductJournal(db, actor, now);
                var total = await FindEntries(at, author).CountAsync(token);
                await foreach (var (index, steps) in PlanAsync(FindEntries(at, author), locks: true, token).Index())
                {
                    await db.ReportProgressAsync(index * ProductChunks.Size, total, token);
                    foreach (var step in steps)
                    {
                        result.Add(step, mayDelete);
                        if (step.Action == UndoAction.Restore)
                            journal.Update(step.Product!, step.Content, step.IsHidden, step.Change.Previous!.Deal);
                        else if (step.Action == UndoAction.Delete && mayDelete)
                            journal.Delete(step.Product!);
                    }

                    await journal.SaveChunkAsync(token);
                }

                await journal.FinishAsync(token);
                return result;
            },
            cancellationToken
        );

    /// <summary>Returns whether undoing the entries of this kind would change at least one product.</summary>
    public async Task<bool> CanUndoAsync(DateTime at, string actor, RevisionKind kind, CancellationToken cancellationToken)
    {
        var entries = db.ProductHistory.Where(entry => entry.Kind == kind && entry.ChangedAt == at && entry.Actor == actor);
        return kind == RevisionKind.Deleted
            ? await entries.AnyAsync(entry => !db.Products.Any(product => product.Id == entry.ProductId), cancellationToken)
            : await PlanAsync(entries, locks: false, cancellationToken)
                .AnyAsync(steps => steps.Exists(step => step.Action != UndoAction.None), cancellationToken);
    }

    /// <summary>Returns the first products of which an undo leaves a part of the change, before or after that undo.</summary>
    /// <param name="after">The ID of the last history entry that the caller has read, or 0.</param>
    public async Task<List<UndoStep>> FindIncompleteAsync(
        DateTime at,
        string actor,
        long after,
        int count,
        CancellationToken cancellationToken
    ) =>
        await PlanAsync(FindEntries(at, actor).Where(entry => entry.Id > after), locks: false, cancellationToken)
            .SelectMany(steps => steps.FindAll(step => step.IsIncomplete))
            .Take(count)
            .ToListAsync(cancellationToken);

    private IQueryable<ProductRevision> FindEntries(DateTime at, string actor) =>
        db
            .ProductHistory.Where(entry => entry.ChangedAt == at && entry.Actor == actor)
            .Where(entry => entry.Kind == RevisionKind.Updated || entry.Kind == RevisionKind.Created);

    /// <summary>Returns the steps in chunks, in the order in which products are locked.</summary>
    private async IAsyncEnumerable<List<UndoStep>> PlanAsync(
        IQueryable<ProductRevision> entries,
        bool locks,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var renames = new RenameTrail(db);
        var all = await entries.Select(entry => new { entry.Id, entry.ProductId }).ToListAsync(cancellationToken);
        foreach (var chunk in all.OrderBy(entry => entry.ProductId).DistinctBy(entry => entry.ProductId).Chunk(ProductChunks.Size))
        {
            var entryIds = chunk.Select(entry => entry.Id).ToList();
            var ids = chunk.Select(entry => entry.ProductId).ToList();
            var changes = await db.ProductHistory.Where(entry => entryIds.Contains(entry.Id)).ReadWithPreviousAsync(db, cancellationToken);
            var products = locks
                ? await db.LockProductsAsync(ids, cancellationToken)
                : await db.Products.AsNoTracking().Where(product => ids.Contains(product.Id)).ToListAsync(cancellationToken);
            yield return await PlanChunkAsync(changes, products.ToDictionary(product => product.Id), renames, cancellationToken);
        }
    }

    private async Task<List<UndoStep>> PlanChunkAsync(
        List<ChangedRevision> changes,
        Dictionary<int, Product> products,
        RenameTrail renames,
        CancellationToken cancellationToken
    )
    {
        var withOtherSku = changes.Where(change => change.Previous?.Sku is { } sku && sku != change.Revision.Sku).ToList();
        var owners =
            withOtherSku.Count == 0
                ? []
                : await Skus.FindOwnersAsync(db, withOtherSku.Select(change => change.Previous!), cancellationToken);
        var noted = await FindNotedAsync(changes, cancellationToken);
        List<UndoStep> steps = [];
        foreach (var change in changes.OrderBy(change => change.Revision.ProductId))
        {
            var product = products.GetValueOrDefault(change.Revision.ProductId);
            if (change.Revision.Kind == RevisionKind.Created)
            {
                var added = await renames.FollowAsync(change.Revision.Content, change.Revision.ChangedAt, cancellationToken);
                steps.Add(UndoStep.ForAdded(change, product, added, noted.Contains(change.Revision.ProductId)));
            }
            else if (product is null || change.Previous is not { } previous)
            {
                steps.Add(UndoStep.ForUnavailable(change, product));
            }
            else
            {
                var wanted = await renames.FollowPreviousAsync(previous.Content, change.Revision, cancellationToken);
                var isSkuTaken = previous.Sku is { } sku && owners.GetValueOrDefault(SkuKeys.From(sku), product.Id) != product.Id;
                steps.Add(UndoStep.ForChanged(change, product, wanted, isSkuTaken));
            }
        }

        return steps;
    }

    /// <summary>Returns the added products whose private values someone has saved since. That makes no version.</summary>
    private async Task<HashSet<int>> FindNotedAsync(List<ChangedRevision> changes, CancellationToken cancellationToken)
    {
        var added = changes.ConvertAll(change => change.Revision).FindAll(entry => entry.Kind == RevisionKind.Created);
        if (added is not [{ ChangedAt: var at }, ..])
            return [];

        var ids = added.ConvertAll(entry => entry.ProductId);
        return await db
            .PrivateEntries.Where(entry => ids.Contains(entry.ProductId) && entry.ChangedAt > at)
            .Select(entry => entry.ProductId)
            .ToHashSetAsync(cancellationToken);
    }
}
