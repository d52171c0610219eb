using Admin.Api.Dashboard.Products.Revisions;
using Admin.Data.Shop;

namespace Admin.Api.Dashboard.Products.Bulk;

/// <summary>Edits a page of the list. A row that another user has changed meanwhile isn't saved, but shown with both values.</summary>
[Authorize(Policy = Permissions.ChangeProducts)]
internal sealed class EditListModel(AdminDbContext db, ProductBatches batches, ShopStore shop) : PageModel
{
    internal IReadOnlyList<ListRow> Rows { get; private set; } = [];

    internal string Back => Url.List("/Products/Index", Request.QueryString.Value);

    public async Task<IActionResult> OnGetAsync(CancellationToken cancellationToken)
    {
        var filter = new ProductFilter(HttpContext, Request.Query);
        if (filter.Deleted)
            return LocalRedirect(Back);

        var links = PageLinks.Create(Request.Query, ProductFilter.PageSize, await filter.CountAsync(db, cancellationToken), text: "");
        var products = await filter.ReadAsync(db, links.RowsBefore, links.Size, cancellationToken);
        Rows = products.ConvertAll(row => ListRow.From(ProductEdit.From(row)));
        return Rows.Count == 0 ? LocalRedirect(Back) : Page();
    }

    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        Rows = ListRow.Read(Request.Form, ProductFilter.PageSize, (await shop.ReadAsync(cancellationToken)).Currency);
        if (Rows.Count == 0)
            return LocalRedirect(Back);

        var ids = Rows.Select(row => row.Id).ToList();
        var products = await CurrentProducts.ReadAsync(db, ids, cancellationToken);
        Rows = [.. Rows.Select(row => row.Validate().WithCurrentVersion(products.GetValueOrDefault(row.Id)))];
        var changed = Rows.Where(row => row.IsChanged).ToList();
        var valid = changed.Where(row => row.Errors.Count == 0 && products.ContainsKey(row.Id)).ToList();
        var result = await batches.ChangeAsync([.. valid.Select(row => row.Edit(products[row.Id]))], User.Name(), cancellationToken);
        // If everything is saved, don't read the products again: a failure would look as if nothing was saved.
        Rows = result.Changed == changed.Count ? [] : await ReadAgainAsync(ids, cancellationToken);
        var isSaved = !Rows.Any(row => row.IsSkipped);
        if (result.Changed > 0)
        {
            var text = Counted(result.Changed, "{0} product was changed.", "{0} products were changed.");
            TempData.Add(UndoChangeModel.CreateFlash(this, text, result.At));
        }
        else if (isSaved)
        {
            TempData.Add(Flash.Warn(T("Nothing was changed.")));
        }

        if (isSaved)
            return LocalRedirect(Back);

        if (Rows.Any(row => row.ConflictingUser is not null || row.IsDeleted))
            Response.StatusCode = StatusCodes.Status409Conflict;
        return Page();
    }

    private async Task<List<ListRow>> ReadAgainAsync(List<int> ids, CancellationToken cancellationToken)
    {
        var products = await CurrentProducts.ReadAsync(db, ids, cancellationToken);
        var actors = await db
            .ProductHistory.Where(entry => ids.Contains(entry.ProductId))
            .Where(entry => db.Products.Any(product => product.Id == entry.ProductId && product.Version == entry.Version))
            .ToDictionaryAsync(entry => entry.ProductId, entry => entry.Actor, cancellationToken);
        return [.. Rows.Select(row => row.WithCurrentProduct(products.GetValueOrDefault(row.Id), actors.GetValueOrDefault(row.Id)))];
    }
}
