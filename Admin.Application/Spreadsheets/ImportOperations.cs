using Admin.Application.Pictures.Downloads;
using Admin.Application.Products;
using Admin.Data.Uploads;
using Admin.Importing.Planning;
using Admin.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Application.Spreadsheets;

/// <summary>What a preview has shown.</summary>
/// <param name="Fingerprint">See <see cref="ImportPlan.GetFingerprint"/>.</param>
/// <param name="Reading">See <see cref="ImportPlan.DescribeReading"/>.</param>
public sealed record SeenImport(string Fingerprint, string Reading)
{
    public static SeenImport From(ImportPlan plan) => new(plan.GetFingerprint(), plan.DescribeReading());
}

/// <summary>A table to import, and what its sender has decided.</summary>
/// <param name="Seen">Null for an import without a preview.</param>
public sealed record ImportRequest(ProductTable Table, SeenImport? Seen)
{
    /// <summary>Whether other choices than those of the preview apply without a new one. A person sees their result first.</summary>
    public bool AppliesOtherChoices { get; init; }

    /// <summary>Whether to leave out what has errors. Otherwise, a single error prevents the import.</summary>
    public bool SkipsWrongRows { get; init; }

    /// <summary>The key under which the choices of a confirmed preview are kept for the next file.</summary>
    public string? HeadingsKey { get; init; }

    /// <summary>Whether the pictures on other sites are downloaded after the import.</summary>
    public bool CopiesPictures { get; init; }
}

/// <param name="Result">Null if nothing was saved.</param>
public sealed record ImportOutcome(ImportPlan Plan, ImportResult? Result = null)
{
    /// <summary>Whether nothing was saved because the plan is no longer the one of the preview.</summary>
    public bool IsOutdated { get; init; }

    /// <summary>The open question or the error that has stopped the import.</summary>
    public string? Obstacle { get; init; }

    /// <summary>The number of pictures that wait for their download.</summary>
    public int OrderedPictures { get; init; }
}

/// <summary>Plans and saves imports of tables and batches of programs, and adds products from photos.</summary>
public sealed class ImportOperations(
    AdminDbContext db,
    KnownProductsReader catalogue,
    ProductImporter importer,
    StoredUploads uploads,
    ImportSources sources,
    DownloadOrders copies,
    AuditLog audit
)
{
    private const int MaxUpsertAttempts = 5;

    /// <summary>Returns what an import would do now. It locks and saves nothing.</summary>
    public async Task<ImportPlan> PlanAsync(Actor actor, ProductTable table, CancellationToken cancellationToken)
    {
        RequireImport(actor);
        return ImportPlanner.Plan(table, await catalogue.ReadAsync(table, cancellationToken));
    }

    /// <summary>Stores the file of a preview, so that its confirmation doesn't send it again.</summary>
    public Task<Guid> KeepFileAsync(Actor actor, byte[] file, CancellationToken cancellationToken)
    {
        RequireImport(actor);
        return uploads.AddAsync(file, actor.Name, cancellationToken);
    }

    /// <summary>Makes the plan while no other import saves, and saves it if it is the confirmed one and has no open question.</summary>
    public async Task<ImportOutcome> ImportAsync(Actor actor, ImportRequest request, CancellationToken cancellationToken)
    {
        RequireImport(actor);
        ImportPlan? plan = null;
        ImportOutcome? refusal = null;
        var job = new ImportJob(actor.Name, PlanProductsAsync) { Record = saved => AddAuditEntry(actor, saved, plan!.Wrong) };
        // Without a refusal, a product has changed at the last moment.
        if (await importer.ImportAsync(job, cancellationToken) is not { } result)
            return refusal ?? new ImportOutcome(plan!) { IsOutdated = true };

        if (request is { Seen: not null, HeadingsKey: { } key })
            await sources.RememberAsync(actor, key, request.Table, CancellationToken.None);
        return new ImportOutcome(plan!, result)
        {
            OrderedPictures = request.CopiesPictures ? await OrderCopiesAsync(actor, plan!, result) : 0,
        };

        async Task<IReadOnlyList<ImportedProduct>?> PlanProductsAsync(CancellationToken token)
        {
            // Frees the plan of an earlier attempt before the next one is made.
            plan = null;
            plan = await PlanAsync(actor, request.Table, token);
            refusal = FindRefusal(plan, request);
            return refusal is null ? [.. plan.Products] : null;
        }
    }

    /// <summary>Returns what <see cref="UpsertAsync"/> would do now. It locks and saves nothing.</summary>
    public async Task<UpsertOutcome> PlanAsync(Actor actor, IReadOnlyList<ProductUpsert> upserts, CancellationToken cancellationToken)
    {
        RequireImport(actor);
        return (await CompareAsync(upserts, cancellationToken)).ToOutcome(addedIds: []);
    }

    /// <summary>Saves upserts of different SKUs as one import.</summary>
    /// <returns>Null if others changed the products during each attempt. Nothing is saved then.</returns>
    public async Task<UpsertOutcome?> UpsertAsync(Actor actor, IReadOnlyList<ProductUpsert> upserts, CancellationToken cancellationToken)
    {
        RequireImport(actor);
        UpsertPlan? plan = null;
        var job = new ImportJob(actor.Name, PlanRowsAsync) { Record = saved => AddAuditEntry(actor, saved, leftOut: 0) };
        for (var attempt = 0; attempt < MaxUpsertAttempts; attempt++)
        {
            var result = await importer.ImportAsync(job, cancellationToken);
            if (result is not null || !plan!.SavesAnything)
                return plan!.ToOutcome(result?.AddedIds ?? []);
        }

        return null;

        async Task<IReadOnlyList<ImportedProduct>?> PlanRowsAsync(CancellationToken token)
        {
            plan = await CompareAsync(upserts, token);
            return plan.SavesAnything ? plan.Rows : null;
        }
    }

    /// <summary>Adds products whose pictures are uploaded, as one change.</summary>
    public Task<ImportResult> AddFromPhotosAsync(
        Actor actor,
        IEnumerable<ProductContent> products,
        bool isHidden,
        CancellationToken cancellationToken
    )
    {
        actor.Require(Permissions.AddProducts);
        return importer.AddAsync(
            [.. products.Select(content => new ImportedProduct(Id: null, content, InitialLikes: 0) { IsHidden = isHidden })],
            actor.Name,
            result =>
                audit.Add(actor, AuditKind.Imported, AuditPhrase.Products, AuditPhrase.AddedFromPhotos.With(result.Created), result.At),
            cancellationToken
        );
    }

    private static ImportOutcome? FindRefusal(ImportPlan plan, ImportRequest request)
    {
        var isSeen = request.Seen is not null && request.Seen.Fingerprint == plan.GetFingerprint();
        if (!isSeen && request.Seen is { } seen && !(request.AppliesOtherChoices && seen.Reading != plan.DescribeReading()))
            return new ImportOutcome(plan) { IsOutdated = true };

        var obstacle = plan.FindObstacle(isSeen, request.SkipsWrongRows);
        return obstacle is null && plan.Products.Any() ? null : new ImportOutcome(plan) { Obstacle = obstacle };
    }

    private static void RequireImport(Actor actor)
    {
        actor.Require(Permissions.AddProducts);
        actor.Require(Permissions.ChangeProducts);
    }

    private async Task<UpsertPlan> CompareAsync(IReadOnlyList<ProductUpsert> upserts, CancellationToken cancellationToken) =>
        new(upserts, await catalogue.ReadBySkusAsync(upserts.Select(upsert => upsert.Sku), cancellationToken));

    private void AddAuditEntry(Actor actor, ImportResult result, int leftOut)
    {
        List<AuditText> details = [AuditPhrase.Added.With(result.Created), AuditPhrase.Changed.With(result.Updated)];
        if (leftOut > 0)
            details.Add(AuditPhrase.LeftOut.With(Numbers.Format(leftOut)));
        audit.Add(actor, AuditKind.Imported, AuditPhrase.Products, AuditText.FromList(details), result.At);
    }

    private async Task<int> OrderCopiesAsync(Actor actor, ImportPlan plan, ImportResult result)
    {
        var saved = await db
            .ProductHistory.Where(entry => entry.ChangedAt == result.At && entry.Actor == actor.Name)
            .Select(entry => entry.ProductId)
            .ToListAsync(CancellationToken.None);
        return await copies.AddAsync(actor, saved.Concat(plan.Products.Select(draft => draft.Id).OfType<int>()), CancellationToken.None);
    }
}
