using Admin.Api.Dashboard.Products.Bulk;
using Admin.Importing.Fields;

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
        var ids = selected.Except(order).ToList();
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
        order.AddRange(ids.Where(added.ContainsKey));
        await NumberAsync(order, cancellationToken);
        return RedirectToPage();
    }

    /// <param name="to">The new position, from 0.</param>
    public async Task<IActionResult> OnPostMoveAsync(int id, int to, CancellationToken cancellationToken)
    {
        var order = await ReadAsync(cancellationToken);
        var from = order.IndexOf(id);
        if (from >= 0)
        {
            order.RemoveAt(from);
            order.Insert(Math.Clamp(to, 0, order.Count), id);
            await NumberAsync(order, cancellationToken);
        }

        return Moving.Return(this, id, up: to < from);
    }

    public async Task<IActionResult> OnPostRemoveAsync(int id, CancellationToken cancellationToken)
    {
        await batches.ApplyAsync([id], product => WithPlace(product, place: null), User.Name(), cancellationToken);
        return RedirectToPage();
    }

    private static ProductEdit WithPlace(ProductEdit product, int? place) =>
        product with
        {
            Content = FeaturedField.Write(product.Content, place),
        };

    private Task<List<int>> ReadAsync(CancellationToken cancellationToken) =>
        Featured.Select(product => product.Id).ToListAsync(cancellationToken);

    /// <summary>Gives the products the places from 1.</summary>
    private Task<BatchChange> NumberAsync(List<int> order, CancellationToken cancellationToken)
    {
        var places = order.Index().ToDictionary(entry => entry.Item, entry => entry.Index + 1);
        return batches.ApplyAsync(order, product => WithPlace(product, places[product.Id]), User.Name(), cancellationToken);
    }
}
