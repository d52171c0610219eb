using Admin.Application.Products;

namespace Admin.Api.Dashboard.Products.Editing;

[Authorize(Policy = Permissions.DeleteProducts)]
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class DeleteModel(AdminDbContext db, ProductOperations products) : PageModel
{
    [BindProperty(SupportsGet = true)]
    public string? List { get; set; }

    internal Product Product { get; private set; } = null!;
    internal int Changes { get; private set; }

    public async Task<IActionResult> OnGetAsync(int id, CancellationToken cancellationToken)
    {
        if (await db.Products.AsNoTracking().SingleOrDefaultAsync(product => product.Id == id, cancellationToken) is not { } product)
            return NotFound();

        Product = product;
        Changes = await db.ProductHistory.CountAsync(entry => entry.ProductId == id, cancellationToken);
        return Page();
    }

    public async Task<IActionResult> OnPostAsync(int id, long version, CancellationToken cancellationToken)
    {
        var change = await products.DeleteAsync(this.Actor, id, ProductStore.HasVersion(version), cancellationToken);
        if (change.Outcome == ProductChangeOutcome.Stale)
        {
            TempData.Add(Flash.Warn(T("This product was changed meanwhile. Look at it again before you delete it.")));
            return RedirectToPage("/Products/Editing/Delete", new { id, list = List });
        }

        var undo = User.Can(Permissions.AddProducts) ? Url.Page("/Products/Bulk/RestoreSelected", new { id, check = true }) : null;
        var lost = DealTexts.DescribeLostSales(change.Product is { SoldOut: true } ? 1 : 0, await HttpContext.ReadShopAsync());
        TempData.Add(
            change.Product is { } deleted
                ? Flash.Done(
                    T("The product {0} was deleted.") + lost,
                    deleted.Title,
                    Url.Page("/Products/Revisions/History", new { id }),
                    undo
                )
                : Flash.Warn(T("This product has already been deleted."))
        );
        return LocalRedirect(Url.List("/Products/Index", List));
    }
}
