using Admin.Application.Products.Bulk;

namespace Admin.Api.Dashboard.Products.Bulk;

/// <summary>Deletes the selected products, or all that match the filter, after the user has confirmed their number.</summary>
[Authorize(Policy = Permissions.DeleteProducts)]
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class DeleteSelectedModel(AdminDbContext db, BulkOperations bulk) : PageModel
{
    private const int MaxShown = 20;

    internal Selection Selection { get; private set; } = new();
    internal IReadOnlyList<Product> Shown { get; private set; } = [];
    internal int Total { get; private set; }
    internal long Likes { get; private set; }

    /// <summary>The selected pieces that count in the sums of sales.</summary>
    internal int Sold { get; private set; }

    internal string Back => Url.List("/Products/Index", Selection.Filter);

    public RedirectToPageResult OnGet() => RedirectToPage("/Products/Index");

    /// <param name="sure">The number of products that the user has confirmed; null before the confirmation.</param>
    public async Task<IActionResult> OnPostAsync([FromForm] Selection selection, int? sure, CancellationToken cancellationToken)
    {
        Selection = selection;
        var ids = await selection.FindAsync(db, HttpContext, cancellationToken);
        var products = db.Products.AsNoTracking().Where(product => ids.Contains(product.Id));
        Total = await products.CountAsync(cancellationToken);
        if (Total == 0)
        {
            TempData.Add(Flash.Warn(T("No product was selected. Tick the ones to delete first.")));
            return LocalRedirect(Back);
        }

        // If there are more products than the user has confirmed, ask again.
        if (sure is null || Total > sure)
        {
            Likes = (long)await products.SumAsync(product => (decimal)product.Likes, cancellationToken);
            if ((await HttpContext.ReadShopAsync()).SinglePieces)
                Sold = await products.CountAsync(product => product.SoldOut, cancellationToken);
            Shown = await products.OrderBy(product => product.Id).Take(MaxShown).ToListAsync(cancellationToken);
            return Page();
        }

        var deleted = await bulk.DeleteAsync(this.Actor, ids, cancellationToken);
        var undo = Url.Page(
            "/Products/Bulk/RestoreSelected",
            new
            {
                at = deleted.At.Ticks,
                list = selection.Filter,
                check = true,
            }
        );
        TempData.Add(
            Flash.Done(
                Counted(deleted.Count, "{0} product was deleted.", "{0} products were deleted.") + " {0}",
                T("Show deleted products"),
                Url.Page("/Products/Index", new { state = "deleted", sort = "-updated" }),
                User.Can(Permissions.AddProducts) ? undo : null
            )
        );
        return LocalRedirect(Back);
    }
}
