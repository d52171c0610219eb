using Admin.Api.Dashboard.Products.Bulk;
using Admin.Api.Fields;

namespace Admin.Api.Dashboard.Products.Arranging;

/// <summary>Adds, orders and removes the products with which the shop's home page begins.</summary>
[Authorize(Policy = Permissions.ChangeProducts)]
internal sealed class FeaturedModel(AdminDbContext db, ProductBatches batches) : PageModel
{
    /// <summary>Imports and programs can feature more. The page then lists the first ones.</summary>
    internal const int MaxCount = 100;

    internal IReadOnlyList<Product> Products { get; private set; } = [];

    private IQueryable<Product> Featured =>
        db
            .Products.AsNoTracking()
            .Where(product => product.Featured != null)
            .OrderBy(product => product.Featured)
            .ThenByDescending(product => product.Id);

    public async Task OnGetAsync(CancellationToken cancellationToken) =>
        Products = await Featured.Take(MaxCount).ToListAsync(cancellationToken);

    /// <summary>Puts the selected products after those that are already featured.</summary>
    public async Task<IActionResult> OnPostAsync([FromForm] Selection selection, CancellationToken cancellationToken)
    {
        var order = await ReadAsync(cancellationToken);
        var selected = await selection.FindAsync(db, HttpContext, cancellationToken);
        var ids = selected.Except(order.Select(product => product.Id)).ToList();
        if (selected.Count == 0 || order.Count + ids.Count > MaxCount)
        {
            TempData.Add(
                Flash.Warn(
                    selected.Count == 0
                        ? T("No product was selected. Tick the ones to change first.")
                        : T("You can feature up to {0} products. Select fewer.", MaxCount)
                )
            );
            return LocalRedirect(Url.List("/Products/Index", selection.Filter));
        }

        var added = await CurrentProducts.ReadAsync(db, ids, cancellationToken);
        order.AddRange(ids.Where(added.ContainsKey).Select(id => added[id]));
        await SaveAsync(Number(order), cancellationToken);
        return RedirectToPage();
    }

    /// <param name="to">The new position, from 0.</param>
    public async Task<IActionResult> OnPostMoveAsync(int id, int to, CancellationToken cancellationToken)
    {
        var order = await ReadAsync(cancellationToken);
        var from = order.FindIndex(product => product.Id == id);
        if (from >= 0)
        {
            var moved = order[from];
            order.RemoveAt(from);
            order.Insert(Math.Clamp(to, 0, order.Count), moved);
            await SaveAsync(Number(order), cancellationToken);
        }

        return Moving.Return(this, id, up: to < from);
    }

    public async Task<IActionResult> OnPostRemoveAsync(int id, CancellationToken cancellationToken)
    {
        var order = await ReadAsync(cancellationToken);
        var removed = order.Where(product => product.Id == id).Select(product => WithPlace(product, place: null));
        await SaveAsync(removed, cancellationToken);
        return RedirectToPage();
    }

    /// <summary>Returns the edits that give the products the places from 1.</summary>
    private static IEnumerable<ProductEdit> Number(List<ProductEdit> order) =>
        order
            .Index()
            .Where(entry => entry.Item.Content.Display.Featured != entry.Index + 1)
            .Select(entry => WithPlace(entry.Item, entry.Index + 1));

    private static ProductEdit WithPlace(ProductEdit product, int? place) =>
        product with
        {
            Content = FeaturedField.Write(product.Content, place),
        };

    private async Task<List<ProductEdit>> ReadAsync(CancellationToken cancellationToken) =>
        (await Featured.ToListAsync(cancellationToken)).ConvertAll(ProductEdit.From);

    private async Task SaveAsync(IEnumerable<ProductEdit> edits, CancellationToken cancellationToken)
    {
        var result = await batches.ChangeAsync([.. edits], User.Name(), cancellationToken);
        if (result.Skipped > 0)
            TempData.Add(Flash.Warn(T("Another user has changed these products. Try again.")));
    }
}
