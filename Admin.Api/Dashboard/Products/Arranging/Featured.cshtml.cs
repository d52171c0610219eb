using Admin.Api.Dashboard.Products.Bulk;
using Admin.Api.Dashboard.Products.Revisions;
using Admin.Application.Products;

namespace Admin.Api.Dashboard.Products.Arranging;

/// <summary>Adds, orders and removes the products with which the shop's home page begins.</summary>
[Authorize(Policy = Permissions.ChangeProducts)]
internal sealed class FeaturedModel(AdminDbContext db, FeaturedOperations featured) : PageModel
{
    internal IReadOnlyList<Product> Products { get; private set; } = [];

    public async Task OnGetAsync(CancellationToken cancellationToken) =>
        Products = await featured.Products.Take(FeaturedOperations.MaxCount).ToListAsync(cancellationToken);

    /// <summary>Puts the selected products after those that are already featured.</summary>
    public async Task<IActionResult> OnPostAsync([FromForm] Selection selection, CancellationToken cancellationToken)
    {
        var selected = await selection.FindAsync(db, HttpContext, cancellationToken);
        if (selected.Count > 0 && await featured.TryAddAsync(this.Actor, selected, cancellationToken))
            return RedirectToPage();

        TempData.Add(
            Flash.Warn(
                selected.Count == 0
                    ? T("No product was selected. Tick the ones to change first.")
                    : T("You can feature up to {0} products. Select fewer.", FeaturedOperations.MaxCount)
            )
        );
        return LocalRedirect(Url.List("/Products/Index", selection.Filter));
    }

    /// <param name="to">The new position, from 0.</param>
    public async Task<IActionResult> OnPostMoveAsync(int id, int to, CancellationToken cancellationToken) =>
        Moving.Return(this, id, up: to < await featured.MoveAsync(this.Actor, id, to, cancellationToken));

    public async Task<IActionResult> OnPostRemoveAsync(int id, CancellationToken cancellationToken)
    {
        var removal = await featured.RemoveAsync(this.Actor, id, cancellationToken);
        if (removal.Changed > 0)
        {
            var title = await db
                .Products.Where(product => product.Id == id)
                .Select(product => product.Title)
                .SingleAsync(cancellationToken);
            var undo = UndoChangeModel.GetAddress(Url, removal.At, back: UndoReturn.Featured);
            TempData.Add(
                Flash.Done(T("The product {0} is no longer featured."), title, Url.Page("/Products/Editing/Change", new { id }), undo)
            );
        }

        return RedirectToPage();
    }
}
