using Admin.Api.Dashboard.Products.Bulk;
using Admin.Api.Dashboard.Products.Revisions;
using Admin.Api.Fields;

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
        var result = await batches.ApplyAsync(
            ids,
            product => product with { Content = SoldOutField.Write(product.Content, soldOut) },
            User.Name(),
            cancellationToken
        );
        if (result.Changed > 0)
            TempData.Add(UndoChangeModel.CreateFlash(this, Describe(result.Changed, soldOut), result.At, list: selection.Filter ?? "?"));
        else if (await CurrentProducts.AnyAsync(db, ids, cancellationToken))
            TempData.Add(Flash.Warn(T("Nothing was changed.")));
        else
            TempData.Add(Flash.Warn(T("No product was selected. Tick the ones to change first.")));
        return LocalRedirect(Url.List("/Products/Index", selection.Filter) + (single is null ? "" : $"#p{single}"));
    }

    private static string Describe(int count, bool soldOut) =>
        soldOut
            ? Counted(count, "{0} product is now sold out.", "{0} products are now sold out.")
            : Counted(count, "{0} product is now available.", "{0} products are now available.");
}
