using Admin.Data.Actions;
using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <param name="Plan">
/// Returns what to save; null to save nothing. It runs while no other import saves, and again if the transaction is repeated.
/// </param>
public sealed record ImportJob(string Actor, Func<CancellationToken, Task<IReadOnlyList<ImportedProduct>?>> Plan)
{
    /// <summary>Adds more changes, such as an audit log entry, to the same transaction.</summary>
    public Action<ImportResult>? Record { get; init; }
}

/// <param name="At">The time that the histories of these products record.</param>
public sealed record ImportResult(int Created, int Updated, int Unchanged, DateTime At)
{
    /// <summary>The IDs of the new products, in the order of their drafts.</summary>
    public IReadOnlyList<int> AddedIds { get; init; } = [];
}

/// <summary>Saves the rows of a spreadsheet in one transaction. Each change has a history entry and an event.</summary>
public sealed class ProductImporter(AdminDbContext db, TimeProvider time)
{
    // Limits the products, history entries and events that are in memory at once. Those that outlast a collection stay for long.
    private const int ChunkSize = 50;

    /// <summary>Saves all drafts or none.</summary>
    /// <returns>Null if there is no plan, a product is deleted or doesn't meet the condition of its draft, or a SKU or an ID is in use.</returns>
    public async Task<ImportResult?> ImportAsync(ImportJob job, CancellationToken cancellationToken)
    {
        try
        {
            return await db.InImportTransactionAsync(time, token => RunAsync(job, token), cancellationToken);
        }
        catch (Exception exception) when (exception is SkuInUseException || DatabaseFailure.IsDuplicate(exception, "PRIMARY"))
        {
            return null;
        }
    }

    /// <summary>Adds products that need no comparison with the catalogue, such as those of photos. It waits for no import.</summary>
    /// <param name="record">See <see cref="ImportJob.Record"/>.</param>
    public Task<ImportResult> AddAsync(
        IReadOnlyList<ImportedProduct> drafts,
        string actor,
        Action<ImportResult> record,
        CancellationToken cancellationToken
    ) =>
        db.InProductTransactionAsync(
            async token =>
            {
                var now = ProductJournal.GetNow(time);
                var added = await InsertAsync([.. drafts], actor, now, token);
                return await FinishAsync(new ImportResult(drafts.Count, 0, 0, now) { AddedIds = added }, record, token);
            },
            cancellationToken
        );

    private async Task<ImportResult?> RunAsync(ImportJob job, CancellationToken cancellationToken)
    {
        var result = await job.Plan(cancellationToken) is { } drafts ? await SaveAsync(drafts, job.Actor, cancellationToken) : null;
        return result is null ? null : await FinishAsync(result, job.Record, cancellationToken);
    }

    private async Task<ImportResult> FinishAsync(ImportResult result, Action<ImportResult>? record, CancellationToken cancellationToken)
    {
        // Other writers wait for the counter, so it is the last lock.
        await db.CountChangeAsync(cancellationToken);
        record?.Invoke(result);
        await db.SaveChangesAsync(cancellationToken);
        return result;
    }

    private async Task<ImportResult?> SaveAsync(IReadOnlyList<ImportedProduct> drafts, string actor, CancellationToken cancellationToken)
    {
        var now = ProductJournal.GetNow(time);
        var journal = new ProductJournal(db, actor, now);
        var changes = drafts.Where(draft => draft is { Id: not null, KeepsProduct: false }).OrderBy(draft => draft.Id).ToList();
        var additions = drafts.Where(draft => draft.Id is null).ToList();
        var total = changes.Count + additions.Count;
        var done = 0;
        var updated = 0;
        foreach (var chunk in changes.Chunk(ChunkSize))
        {
            if (await ChangeAsync(chunk, journal, cancellationToken) is not { } count)
                return null;

            updated += count;
            done += chunk.Length;
            await db.ReportProgressAsync(done, total, cancellationToken);
        }

        List<int> added = [];
        foreach (var chunk in additions.Chunk(ChunkSize))
        {
            added.AddRange(await InsertAsync(chunk, actor, now, cancellationToken));
            done += chunk.Length;
            await db.ReportProgressAsync(done, total, cancellationToken);
        }

        foreach (var chunk in drafts.Where(draft => draft is { Id: not null, Handle: not null }).Chunk(ChunkSize))
            await db.SaveHandlesAsync(chunk.Select(draft => (draft.Id!.Value, draft.Handle)), cancellationToken);

        return new ImportResult(additions.Count, updated, drafts.Count - additions.Count - updated, now) { AddedIds = added };
    }

    /// <summary>Returns the number of changed products; null if a draft no longer fits.</summary>
    private async Task<int?> ChangeAsync(ImportedProduct[] drafts, ProductJournal journal, CancellationToken cancellationToken)
    {
        var products = await db.LockProductsAsync(Array.ConvertAll(drafts, draft => draft.Id!.Value), cancellationToken);
        var pairs = products.Zip(drafts, (product, draft) => (Product: product, After: draft)).ToList();
        if (products.Count < drafts.Length || pairs.Exists(pair => pair.After.Condition?.Invoke(pair.Product.ToSnapshot()) == false))
            return null;

        var changed = pairs.FindAll(pair => pair.After.Changes(pair.Product.ToSnapshot()));
        foreach (var (product, draft) in changed)
            journal.Update(product, draft.ApplyTo(product.Content), draft.IsHidden);

        await journal.SaveChunkAsync(cancellationToken);
        return changed.Count;
    }

    private async Task<int[]> InsertAsync(ImportedProduct[] drafts, string actor, DateTime now, CancellationToken cancellationToken)
    {
        var products = Array.ConvertAll(drafts, draft => Create(draft, now));
        var hasId = products.ToLookup(product => product.Id > 0);
        await db.InsertAsync([.. hasId[false]], cancellationToken);
        db.Products.AddRange(hasId[true]);
        await db.SaveWithoutCountingAsync(cancellationToken);

        var journal = new ProductJournal(db, actor, now);
        Array.ForEach(products, product => journal.AddCreated(product));
        await journal.SaveChunkAsync(cancellationToken);
        var noted = products.Zip(drafts).Where(pair => pair.Second.Private.Note is not null);
        await db.InsertAsync(
            [.. noted.Select(pair => PrivateEntry.From(pair.First, pair.Second.Private.Note, actor, now))],
            cancellationToken
        );
        await db.SaveHandlesAsync(products.Zip(drafts, (product, draft) => (product.Id, draft.Handle)), cancellationToken);
        db.ChangeTracker.Clear();
        return Array.ConvertAll(products, product => product.Id);
    }

    private static Product Create(ImportedProduct draft, DateTime now)
    {
        var product = Product.Create(draft.Content, draft.InitialLikes, now, draft.IsHidden ?? false, draft.NewId ?? 0);
        if (draft.Private.Deal != Deal.None)
            product.Deal = draft.Private.Deal.Limit(draft.Content.Display.GetAvailability());
        return product;
    }
}
