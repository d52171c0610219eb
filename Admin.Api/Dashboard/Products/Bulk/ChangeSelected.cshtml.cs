using Admin.Api.Dashboard.Products.Revisions;
using Admin.Data.Shop;

namespace Admin.Api.Dashboard.Products.Bulk;

/// <summary>Changes prices, titles, pictures and categories of the selected products, or of all that match the filter, after a preview.</summary>
[Authorize(Policy = Permissions.ChangeProducts)]
internal sealed class ChangeSelectedModel(AdminDbContext db, ProductBatches batches, ShopStore shop) : PageModel
{
    internal const int MaxShown = 100;

    internal Selection Selection { get; private set; } = new();
    internal BulkChange Change { get; private set; } = new();
    internal string Currency { get; private set; } = "";
    internal int Total { get; private set; }

    /// <summary>The preview; null before the user has requested it.</summary>
    internal BulkPlan? Plan { get; private set; }

    /// <summary>Whether products or fields have changed since the preview that the user has confirmed.</summary>
    internal bool IsOutdated { get; private set; }

    internal string Back => Url.List("/Products/Index", Selection.Filter);

    public RedirectToPageResult OnGet() => RedirectToPage("/Products/Index");

    /// <param name="step"><c>preview</c> or <c>apply</c>; missing in the request from the list.</param>
    /// <param name="seen">The fingerprint of the plan that the user has seen.</param>
    public async Task<IActionResult> OnPostAsync(
        [FromForm] Selection selection,
        [FromForm] string? step,
        [FromForm] string? seen,
        CancellationToken cancellationToken
    )
    {
        Selection = selection;
        Currency = (await shop.ReadAsync(cancellationToken)).Currency;
        Change = BulkChange.Read(Request.Form) with { Price = PriceChange.Read(Request.Form, Currency, ModelState) };
        var ids = await selection.FindAsync(db, HttpContext, cancellationToken);
        var products = await CurrentProducts.ReadAsync(db, ids, cancellationToken);
        Total = products.Count;
        if (Total == 0)
        {
            TempData.Add(Flash.Warn(T("No product was selected. Tick the ones to change first.")));
            return LocalRedirect(Back);
        }

        if (step is null)
            return Page();

        if (Change.IsEmpty && ModelState.IsValid)
            ModelState.AddModelError("", T("Fill in what you want to change."));
        Change.Check(ModelState);
        if (!ModelState.IsValid)
            return Page();

        Plan = BulkPlan.Create(products.Values.OrderBy(product => product.Id), Change);
        if (step != "apply" || Plan.Changes.Count == 0)
            return Page();

        IsOutdated = seen != Plan.Fingerprint;
        return IsOutdated ? Page() : await ApplyAsync(Plan, cancellationToken);
    }

    private async Task<IActionResult> ApplyAsync(BulkPlan plan, CancellationToken cancellationToken)
    {
        var result = await batches.ChangeAsync(plan.Edits, User.Name(), cancellationToken);
        var text = Counted(result.Changed, "{0} product was changed.", "{0} products were changed.");
        if (result.Skipped > 0)
        {
            text +=
                " "
                + Counted(
                    result.Skipped,
                    "{0} had been changed by another user meanwhile and stays as it is.",
                    "{0} had been changed by another user meanwhile and stay as they are."
                );
        }

        TempData.Add(
            result.Changed > 0 ? UndoChangeModel.CreateFlash(this, text, result.At, list: Selection.Filter ?? "?") : Flash.Warn(text)
        );
        return LocalRedirect(Back);
    }
}
