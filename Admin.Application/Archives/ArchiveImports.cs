using Admin.Application.Shop;
using Admin.Data.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Application.Archives;

/// <summary>What the import of a ZIP has saved.</summary>
/// <param name="Pages">The number of added and replaced pages.</param>
public sealed record ImportedShop(int Products, int Pages, bool HasSettings);

/// <summary>Plans and saves the import of a ZIP whose photos are unpacked.</summary>
public sealed class ArchiveImports(
    AdminDbContext db,
    ArchiveUploads uploads,
    ArchivePlanner planner,
    ProductImporter importer,
    SettingOperations settings,
    PageOperations pages,
    ShopStore shop,
    AuditLog audit
)
{
    /// <summary>Returns what an import would do now. It locks and saves nothing.</summary>
    /// <exception cref="ArchiveException">The ZIP can't be imported.</exception>
    public async Task<ArchivePlan> PlanAsync(Actor actor, Guid upload, CancellationToken cancellationToken) =>
        await planner.PlanAsync(await uploads.ReadShopAsync(actor, upload, cancellationToken), cancellationToken);

    /// <summary>Saves products, settings and pages in one transaction, while no other import saves.</summary>
    /// <param name="seen">The fingerprint of the preview.</param>
    /// <returns>Null if nothing was saved, because the plan has changed, or the user hasn't accepted another currency.</returns>
    /// <exception cref="ArchiveException">The ZIP can't be imported.</exception>
    public async Task<ImportedShop?> ImportAsync(
        Actor actor,
        Guid upload,
        string? seen,
        ArchiveChoices choices,
        CancellationToken cancellationToken
    )
    {
        var archived = await uploads.ReadShopAsync(actor, upload, cancellationToken);
        var job = new ImportJob(actor.Name, PlanProductsAsync) { Record = result => AddAuditEntry(actor, result) };
        return await db.InTransactionAsync(
            async token =>
            {
                if (await importer.ImportAsync(job, token) is not { } products)
                    return null;

                // Only now do all products have their IDs, which links in the settings and pages need.
                var plan = await planner.PlanAsync(archived, token);
                var before = await ReadStateAsync(token);
                var hasSettings = choices.ReplacesSettings && plan.HasOtherSettings;
                if (hasSettings)
                    await SaveSettingsAsync(actor, plan, token);

                var savedPages = await SavePagesAsync(actor, plan, choices, token);
                if (hasSettings || savedPages > 0)
                    await shop.RecordAsync(products.At, actor.Name, Compare(before, await ReadStateAsync(token)), token);
                return new ImportedShop(products.Created, savedPages, hasSettings);
            },
            cancellationToken
        );

        async Task<IReadOnlyList<ImportedProduct>?> PlanProductsAsync(CancellationToken token)
        {
            await shop.LockAsync(token);
            var plan = await planner.PlanAsync(archived, token);
            var isConfirmed = plan.GetFingerprint() == seen && (choices.AcceptsCurrency || !plan.ChangesCurrency(choices));
            return isConfirmed ? plan.NewProducts : null;
        }
    }

    private static ShopEffects Compare(ShopState before, ShopState after) =>
        new()
        {
            Settings = new(before.Shop.Identity.ToMembers(), after.Shop.Identity.ToMembers()),
            Addresses = new(before.Shop.Renames, after.Shop.Renames),
            Pages =
            [
                .. from page in after.PageVersions.Except(before.PageVersions)
                let previous = before.PageVersions.TryGetValue(page.Key, out var version) ? version : (long?)null
                select new SavedPage(page.Key, previous, page.Value),
            ],
        };

    private async Task<ShopState> ReadStateAsync(CancellationToken cancellationToken) =>
        new(
            await StoredShop.ReadAsync(db, cancellationToken),
            await db
                .Pages.Where(page => page.Slug != null)
                .Select(page => new { page.Id, page.Version })
                .ToDictionaryAsync(page => page.Id, page => page.Version, cancellationToken)
        );

    private void AddAuditEntry(Actor actor, ImportResult result)
    {
        if (result.Created > 0)
            audit.Add(actor, AuditKind.Imported, AuditPhrase.Products, AuditPhrase.Added.With(result.Created), result.At);
    }

    private async Task SaveSettingsAsync(Actor actor, ArchivePlan plan, CancellationToken cancellationToken)
    {
        if (plan.HasOtherIdentity)
            await settings.ChangeAsync(actor, _ => Task.FromResult<ShopIdentity?>(plan.Settings), cancellationToken);
        if (plan.HasOtherRenames)
            await shop.ReplaceRenamesAsync(plan.Document.RenamedCategories, cancellationToken);
    }

    private async Task<int> SavePagesAsync(Actor actor, ArchivePlan plan, ArchiveChoices choices, CancellationToken cancellationToken)
    {
        var saved = plan
            .Pages.Where(page => page.State == PageState.New || (page.State == PageState.Different && choices.ReplacesPages))
            .ToList();
        foreach (var (page, _, stored) in saved)
        {
            var edit = new PageEdit(stored?.Version ?? 0, page.ToContent()) { FormerSlugs = page.FormerSlugs };
            if (await pages.EditAsync(actor, stored?.Id, (_, _) => edit, cancellationToken) is not PageOutcome.Saved and var outcome)
                throw new InvalidOperationException($"The page '{page.Slug}' was refused although the shop is locked: {outcome}.");
        }

        return saved.Count;
    }

    private sealed record ShopState(StoredShop Shop, Dictionary<int, long> PageVersions);
}
