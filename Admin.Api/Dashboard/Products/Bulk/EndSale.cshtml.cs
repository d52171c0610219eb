using Admin.Api.Dashboard.Products.Revisions;

namespace Admin.Api.Dashboard.Products.Bulk;

/// <summary>Gives the selected products, or all that match the filter, their former prices back.</summary>
[Authorize(Policy = Permissions.ChangeProducts)]
internal sealed class EndSaleModel(AdminDbContext db, ProductBatches batches) : PageModel
{
    public RedirectToPageResult OnGet() => RedirectToPage("/Products/Index", new { state = ProductFilter.Reduced });

    public async Task<IActionResult> OnPostAsync([FromForm] Selection selection, CancellationToken cancellationToken)
    {
        var result = await batches.ApplyAsync(
            await selection.FindAsync(db, HttpContext, cancellationToken),
            product => product with { Content = product.Content with { Details = product.Content.Details.EndSale() } },
            User.Name(),
            cancellationToken
        );
        var text = Counted(result.Changed, "The sale of {0} product has ended.", "The sale of {0} products has ended.");
        TempData.Add(
            result.Changed > 0
                ? UndoChangeModel.CreateFlash(this, text, result.At, list: selection.Filter ?? "?")
                : Flash.Warn(T("None of these products is reduced."))
        );
        return LocalRedirect(Url.List("/Products/Index", selection.Filter));
    }
}
