using Admin.Api.Dashboard.Products.Revisions;
using Admin.Application.Products;
using Admin.Application.Products.Bulk;
using Admin.Data.Shop;
using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Bulk;

/// <summary>Edits a page of the list. If another user has changed the same field, its row isn't saved, but shown with both values.</summary>
[Authorize(Policy = Permissions.ChangeProducts)]
[RequestFormLimits(ValueCountLimit = MaxFieldsPerRow * ProductFilter.PageSize)]
internal sealed class EditListModel(AdminDbContext db, BulkOperations bulk, ShopStore shop) : PageModel
{
    private const int MaxFieldsPerRow = 20;

    internal IReadOnlyList<ListRow> Rows { get; private set; } = [];

    /// <summary>For the ID of each row with a conflict, the user who has caused it.</summary>
    internal Dictionary<int, string> ConflictingUsers { get; } = [];

    internal bool HasSavedRows { get; private set; }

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
        var rows = ListRow.Read(Request.Form, ProductFilter.PageSize);
        if (rows.Count == 0)
            return LocalRedirect(Back);

        var identity = await shop.ReadAsync(cancellationToken);
        var result = await SaveAsync(rows, identity, cancellationToken);
        var isSaved = !Rows.Any(row => row.IsChanged);
        HasSavedRows = result.Changed > 0;
        if (HasSavedRows)
        {
            var text = Counted(result.Changed, "{0} product was changed.", "{0} products were changed.");
            this.MarkAsSaved();
            TempData.Add(UndoChangeModel.CreateFlash(this, text, result.At));
        }
        else if (isSaved)
        {
            TempData.Add(Flash.Warn(T("Nothing was changed.")));
        }

        if (Rows.Where(row => row.HasEndedSale).Select(row => row.Saved!.Content.Title).ToList() is [_, ..] ended)
            TempData.Add(ProductNotes.SaleHasEnded(ended));
        if (Rows.Where(row => row.HasLostSale).Select(row => row.Saved!.Content.Title).ToList() is [_, ..] lost)
            TempData.Add(ProductNotes.SaleIsLost(lost));
        this.AddPriceGuesses(rows.Select(row => row.GetTyped(ProductField.Price)), identity.Currency);
        return isSaved ? LocalRedirect(Back) : await ShowUnsavedAsync(cancellationToken);
    }

    private async Task<BatchChange> SaveAsync(List<ListRow> rows, ShopIdentity identity, CancellationToken cancellationToken)
    {
        var changed = rows.Where(row => row.IsChanged).ToDictionary(row => row.Id);
        var untouched = await CurrentProducts.ReadAsync(db, [.. rows.Select(row => row.Id).Except(changed.Keys)], cancellationToken);
        var results = untouched.Values.Select(ListRow.From).ToDictionary(row => row.Id);
        var change = await bulk.EditAsync(this.Actor, changed.Keys, Apply, cancellationToken);
        Rows = [.. rows.Select(row => results.GetValueOrDefault(row.Id, row)).Where(row => row.Saved is not null || row.IsChanged)];
        return change;

        ProductEdit Apply(ProductEdit product)
        {
            results[product.Id] = changed[product.Id].ApplyTo(product, identity);
            return results[product.Id].Saved!;
        }
    }

    private async Task<PageResult> ShowUnsavedAsync(CancellationToken cancellationToken)
    {
        foreach (var row in Rows.Where(row => row.Conflicts.Count > 0))
        {
            var changes = await LastChanges.FindAsync(db, row.Id, row.Conflicts, cancellationToken);
            ConflictingUsers[row.Id] = changes is [var last, ..] ? last.Actor : T("Another user");
        }

        if (ConflictingUsers.Count > 0 || Rows.Any(row => row.Saved is null))
            Response.StatusCode = StatusCodes.Status409Conflict;
        return Page();
    }
}
