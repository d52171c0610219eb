using Admin.Api.Dashboard.Audit;
using Admin.Application.Products;
using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Revisions;

[Authorize(Policy = Permissions.ViewProducts)]
[SkuInUse]
internal sealed class HistoryModel(AdminDbContext db, ProductOperations products) : PageModel
{
    private const int MaxShown = 500;

    private Dictionary<(DateTime At, string Actor), int> _changedAtOnce = [];

    internal int Id { get; private set; }

    internal IReadOnlyList<(ProductRevision Entry, ProductRevision? Before)> Entries { get; private set; } = [];
    internal IReadOnlyList<PrivateEntry> PrivateEntries { get; private set; } = [];
    internal Product? Product { get; private set; }

    /// <summary>The revert that the user is asked to confirm; null if the page only shows the history.</summary>
    internal RevertPlan? Revert { get; private set; }

    internal string Title => Product?.Title ?? Entries[0].Entry.Title;

    /// <summary>The number of other products in the bulk change that an entry belongs to.</summary>
    internal int CountOthers(ProductRevision entry) => _changedAtOnce.GetValueOrDefault((entry.ChangedAt, entry.Actor)) - 1;

    /// <param name="to">The version of a revert to confirm.</param>
    public async Task<IActionResult> OnGetAsync(int id, long? to, CancellationToken cancellationToken)
    {
        Id = id;
        Product = await FindAsync(id, cancellationToken);
        var entries = await db
            .ProductHistory.AsNoTracking()
            .Where(entry => entry.ProductId == id)
            .OrderByDescending(entry => entry.Version)
            .Take(MaxShown)
            .ToListAsync(cancellationToken);
        if (entries.Count == 0 && Product is null)
            return NotFound();

        await db.CompleteDetailsAsync(entries, cancellationToken);
        _changedAtOnce = await ChangeReader.CountAsync(db, [.. entries.Select(entry => entry.ChangedAt).Distinct()], cancellationToken);
        Entries = [.. entries.Select((entry, index) => (entry, index + 1 < entries.Count ? entries[index + 1] : null))];
        PrivateEntries = await db
            .PrivateEntries.AsNoTracking()
            .Where(entry => entry.ProductId == id)
            .OrderByDescending(entry => entry.Id)
            .ToListAsync(cancellationToken);
        if (to is { } version && Product is not null && User.Can(Permissions.ChangeProducts))
            Revert = await RevertPlan.ReadAsync(db, Product, version, cancellationToken);
        return Page();
    }

    /// <summary>Restores the content of an earlier version with a new change.</summary>
    /// <param name="step">
    /// <c>check</c> asks first if the revert needs a review, and <c>apply</c> reverts the chosen fields. Without it, the page asks only
    /// before a sold product goes on sale again.
    /// </param>
    public async Task<IActionResult> OnPostAsync(
        int id,
        long to,
        long version,
        [FromForm] string? step,
        [FromForm(Name = "field")] string[] chosen,
        CancellationToken cancellationToken
    )
    {
        if (!User.Can(Permissions.ChangeProducts))
            return Forbid();

        if (await FindAsync(id, cancellationToken) is not { } product)
        {
            var isKnown = await db.ProductHistory.AnyAsync(entry => entry.ProductId == id && entry.Version == to, cancellationToken);
            return isKnown ? Return(id, DescribeRefusal(ProductChangeOutcome.NotFound)) : NotFound();
        }

        if (await RevertPlan.ReadAsync(db, product, to, cancellationToken) is not { } plan)
            return NotFound();

        ProductColumns? shown = version == product.Version ? product : await db.FindVersionAsync(id, version, cancellationToken);
        if (shown is null || version > product.Version)
            return Return(id, DescribeRefusal(ProductChangeOutcome.Stale));

        // A field that was changed after the page was opened isn't part of what the user wants to revert.
        plan = plan with { Fields = [.. plan.Fields.Where(value => value.Differs(shown.Content, plan.Target))] };
        if (step != "apply" && (plan.SellsAgain || (step == "check" && plan.NeedsReview)))
            return RedirectToPage("/Products/Revisions/History", new { id, to });

        var fields = plan.Fields.Where(value => step != "apply" || value.Members.Any(field => chosen.Contains(field.Name))).ToList();
        return fields.Count == 0
            ? Return(id, Flash.Warn(string.Join(' ', T("Nothing was changed."), plan.RenameNote).TrimEnd()))
            : Return(id, await RevertAsync(plan with { Fields = fields }, shown.Content, cancellationToken));
    }

    private static Flash DescribeRefusal(ProductChangeOutcome outcome) =>
        Flash.Warn(
            outcome == ProductChangeOutcome.Stale
                ? T("This product was changed meanwhile. Look at the newest change first.")
                : T("This product is deleted. Restore it first.")
        );

    private async Task<Flash> RevertAsync(RevertPlan plan, ProductContent shown, CancellationToken cancellationToken)
    {
        if (plan.FindExcess(plan.Product) is { } fault)
            return Flash.Warn(string.Join(' ', T("Nothing was changed."), AttributeField.Describe(fault)));

        var id = plan.Product.Id;
        var change = await products.RevertAsync(this.Actor, plan, shown, cancellationToken);
        if (change is not { Outcome: ProductChangeOutcome.Done, Product: { } product })
            return DescribeRefusal(change.Outcome);

        return Flash.Done(
            !ProductValue.FindChanged(product.Content, plan.Target).Any()
                ? T("{0} was restored to version {1}.", "{0}", plan.Entry.Version)
                : T("The product {0} was changed."),
            product.Title,
            Url.Page("/Products/Editing/Change", new { id }),
            UndoChangeModel.GetAddress(Url, product.UpdatedAt, product: id)
        );
    }

    private Task<Product?> FindAsync(int id, CancellationToken cancellationToken) =>
        db.Products.AsNoTracking().SingleOrDefaultAsync(product => product.Id == id, cancellationToken);

    private RedirectToPageResult Return(int id, Flash flash)
    {
        TempData.Add(flash);
        return RedirectToPage("/Products/Revisions/History", new { id });
    }
}
