using Admin.Api.Dashboard.Products.Revisions;
using Admin.Application.Products;
using Admin.Application.Products.Bulk;

namespace Admin.Api.Dashboard.Products.Bulk;

/// <summary>Shows or hides the selected products, or all that match the filter, in the shop.</summary>
[Authorize(Policy = Permissions.ChangeProducts)]
internal sealed class SetVisibilityModel(AdminDbContext db, BulkOperations bulk) : PageModel
{
    public RedirectToPageResult OnGet() => RedirectToPage("/Products/Index");

    public async Task<IActionResult> OnPostAsync(
        [FromForm] Selection selection,
        [FromForm] bool visible,
        CancellationToken cancellationToken
    )
    {
        var ids = await selection.FindAsync(db, HttpContext, cancellationToken);
        var result = await bulk.SetVisibilityAsync(this.Actor, ids, visible, cancellationToken);
        TempData.Add(
            result.Changed > 0
                ? UndoChangeModel.CreateFlash(this, Describe(result.Changed, visible), result.At, list: selection.Filter ?? "?")
            : !await CurrentProducts.AnyAsync(db, ids, cancellationToken)
                ? Flash.Warn(T("No product was selected. Tick the ones to change first."))
            : Flash.Done(visible ? T("The shop already shows these products.") : T("These products are already hidden."))
        );
        return LocalRedirect(Url.List("/Products/Index", selection.Filter));
    }

    private static string Describe(int count, bool visible) =>
        visible
            ? Counted(count, "{0} product is now visible in the shop.", "{0} products are now visible in the shop.")
            : Counted(count, "{0} product is now hidden in the shop.", "{0} products are now hidden in the shop.");
}
