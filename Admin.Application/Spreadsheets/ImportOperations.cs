using Admin.Application.Pictures.Downloads;
using Admin.Data.Uploads;
using Admin.Importing.Planning;
using Admin.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Application.Spreadsheets;

/// <summary>A table to import, and what its sender has decided.</summary>
/// <param name="Existing">Null for the default, which depends on whether there is a preview.</param>
/// <param name="Confirms">Whether a plan is the one that the preview has shown. It isn't called for a table without a preview.</param>
public sealed record ImportRequest(ProductTable Table, ExistingProducts? Existing, Predicate<ImportPlan> Confirms)
{
    /// <summary>Whether to skip rows with errors. Otherwise, a single error prevents the import.</summary>
    public bool SkipsWrongRows { get; init; }

    /// <summary>Whether the pictures on other sites are downloaded after the import.</summary>
    public bool CopiesPictures { get; init; }

    /// <inheritdoc cref="ImportJob.Upload"/>
    public Guid? Upload { get; init; }
}

/// <param name="Result">Null if nothing was saved.</param>
/// <param name="IsOutdated">Whether nothing was saved because the plan is no longer the one of the preview.</param>
/// <param name="OrderedPictures">The number of pictures that wait for their download.</param>
public sealed record ImportOutcome(ImportPlan? Plan, ImportResult? Result, bool IsOutdated, int OrderedPictures);

/// <summary>Plans and saves imports of tables, and adds products from photos.</summary>
public sealed class ImportOperations(
    AdminDbContext db,
    KnownProductsReader catalogue,
    ProductImporter importer,
    StoredUploads uploads,
    DownloadOrders copies,
    AuditLog audit
)
{
    /// <summary>Returns what an import would do now. It locks and saves nothing.</summary>
    public async Task<ImportPlan> PlanAsync(
        Actor actor,
        ProductTable table,
        ExistingProducts? existing,
        CancellationToken cancellationToken
    )
    {
        RequireImport(actor);
        existing ??= table.Settings.HasPreview ? ExistingProducts.Update : ExistingProducts.UpdateById;
        return ImportPlanner.Plan(table, await catalogue.ReadAsync(table, cancellationToken), existing.Value);
    }

    /// <summary>Stores the file of a preview, so that its confirmation doesn't send it again.</summary>
    public Task<Guid> KeepFileAsync(Actor actor, byte[] file, CancellationToken cancellationToken)
    {
        RequireImport(actor);
        return uploads.AddAsync(file, actor.Name, cancellationToken);
    }

    /// <summary>Makes the plan while no other import saves, and saves it if it is the confirmed one.</summary>
    public async Task<ImportOutcome> ImportAsync(Actor actor, ImportRequest request, CancellationToken cancellationToken)
    {
        RequireImport(actor);
        ImportPlan? plan = null;
        var isOutdated = false;
        var job = new ImportJob(actor.Name, PlanProductsAsync)
        {
            Upload = request.Upload,
            Record = saved => AddAuditEntry(actor, plan!, saved),
        };
        if (await importer.ImportAsync(job, cancellationToken) is not { } result)
            return new ImportOutcome(plan, Result: null, isOutdated, OrderedPictures: 0);

        return new ImportOutcome(
            plan,
            result,
            IsOutdated: false,
            request.CopiesPictures ? await OrderCopiesAsync(actor, plan!, result) : 0
        );

        async Task<IReadOnlyList<ImportedProduct>?> PlanProductsAsync(CancellationToken token)
        {
            // Frees the plan of an earlier attempt before the next one is made.
            plan = null;
            plan = await PlanAsync(actor, request.Table, request.Existing, token);
            var hasPreview = request.Table.Settings.HasPreview;
            var isConfirmed = !hasPreview || request.Confirms(plan);
            var isComplete = plan.Products.Any() && (plan.Wrong == 0 || request.SkipsWrongRows);
            // If a complete plan isn't saved, a product has changed at the last moment.
            isOutdated = hasPreview && (!isConfirmed || isComplete);
            return isConfirmed && isComplete ? [.. plan.Products] : null;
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

    private static void RequireImport(Actor actor)
    {
        actor.Require(Permissions.AddProducts);
        actor.Require(Permissions.ChangeProducts);
    }

    private void AddAuditEntry(Actor actor, ImportPlan plan, ImportResult result)
    {
        List<AuditText> details = [AuditPhrase.Added.With(result.Created), AuditPhrase.Changed.With(result.Updated)];
        if (plan.Wrong > 0)
            details.Add(AuditPhrase.LeftOut.With(Numbers.Format(plan.Wrong)));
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
