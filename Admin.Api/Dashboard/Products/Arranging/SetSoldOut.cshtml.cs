using Admin.Api.Dashboard.Products.Bulk;
using Admin.Api.Dashboard.Products.Revisions;

namespace Admin.Api.Dashboard.Products.Arranging;

/// <summary>Marks the selected products, or all that match the filter, as sold out or available.</summary>
[Authorize(Policy = Permissions.ChangeProducts)]
internal sealed class SetSoldOutModel(AdminDbContext db, ProductBatches batches) : PageModel
{
    public RedirectToPageResult OnGet() => RedirectToPage("/Products/Index");

    /// <param name="single">The product whose own switch was pressed.</param>
    public async Task<IActionResult> OnPostAsync(
        [FromForm] Selection selection,
        [FromQuery] bool soldOut,
        [FromForm(Name = "product")] int? single,
        CancellationToken cancellationToken
    )
    {
        var ids = single is { } id ? [id] : await selection.FindAsync(db, HttpContext, cancellationToken);
        var products = await CurrentProducts.ReadAsync(db, ids, cancellationToken);
        var edits = products
            .Values.Where(product => product.Content.Display.SoldOut != soldOut)
            .Select(product =>
                product with
                {
                    Content = product.Content with { Display = product.Content.Display with { SoldOut = soldOut } },
                }
            );
        var result = await batches.ChangeAsync([.. edits], User.Name(), cancellationToken);
        if (result.Changed > 0)
            TempData.Add(UndoChangeModel.CreateFlash(this, Describe(result.Changed, soldOut), result.At, list: selection.Filter ?? "?"));

        if (products.Count == 0)
            TempData.Add(Flash.Warn(T("No product was selected. Tick the ones to change first.")));
        else if (result.Skipped > 0)
            TempData.Add(Flash.Warn(T("Another user has changed these products. Try again.")));
        else if (result.Changed == 0)
            TempData.Add(Flash.Warn(T("Nothing was changed.")));
        return LocalRedirect(Url.List("/Products/Index", selection.Filter) + (single is null ? "" : $"#p{single}"));
    }

    private static string Describe(int count, bool soldOut) =>
        soldOut
            ? Counted(count, "{0} product is now sold out.", "{0} products are now sold out.")
            : Counted(count, "{0} product is now available.", "{0} products are now available.");
}
