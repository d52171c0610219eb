using Admin.Api.Dashboard.Audit;

namespace Admin.Api.Dashboard.Products.Revisions;

[Authorize(Policy = Permissions.ViewProducts)]
[SkuInUse]
internal sealed class HistoryModel(AdminDbContext db, ProductStore store) : PageModel
{
    private const int MaxShown = 500;

    private Dictionary<(DateTime At, string Actor), int> _changedAtOnce = [];

    internal int Id { get; private set; }

    internal IReadOnlyList<(ProductRevision Entry, ProductRevision? Before)> Entries { get; private set; } = [];
    internal Product? Product { get; private set; }

    internal string Title => Product?.Title ?? Entries[0].Entry.Title;

    /// <summary>The number of other products in the bulk change that an entry belongs to.</summary>
    internal int CountOthers(ProductRevision entry) => _changedAtOnce.GetValueOrDefault((entry.ChangedAt, entry.Actor)) - 1;

    public async Task<IActionResult> OnGetAsync(int id, CancellationToken cancellationToken)
    {
        Id = id;
        Product = await db.Products.AsNoTracking().SingleOrDefaultAsync(product => product.Id == id, cancellationToken);
        var entries = await db
            .ProductHistory.AsNoTracking()
            .Where(entry => entry.ProductId == id)
            .OrderByDescending(entry => entry.Version)
            .Take(MaxShown)
            .ToListAsync(cancellationToken);
        if (entries.Count == 0 && Product is null)
            return NotFound();

        await db.CompleteDetailsAsync(entries, cancellationToken);
        _changedAtOnce = await ChangeReader.CountAsync(db, [.. entries.Select(entry => entry.ChangedAt).Distinct()], cancellationToken);
        Entries = [.. entries.Select((entry, index) => (entry, index + 1 < entries.Count ? entries[index + 1] : null))];
        return Page();
    }

    /// <summary>Restores the content of an earlier version with a new change.</summary>
    public async Task<IActionResult> OnPostAsync(int id, long to, long version, CancellationToken cancellationToken)
    {
        if (!User.Can(Permissions.ChangeProducts))
            return Forbid();

        var entry = await db
            .ProductHistory.AsNoTracking()
            .SingleOrDefaultAsync(entry => entry.ProductId == id && entry.Version == to, cancellationToken);
        if (entry is null)
            return NotFound();

        await db.CompleteDetailsAsync([entry], cancellationToken);
        var update = new ProductUpdate(_ => entry.Content, User.Name());
        var change = await store.UpdateAsync(id, update, ProductStore.HasVersion(version), cancellationToken);
        TempData.Add(
            change.Outcome switch
            {
                ProductChangeOutcome.Done => Flash.Done(
                    T("{0} was restored to version {1}.", "{0}", to),
                    entry.Title,
                    Url.Page("/Products/Editing/Change", new { id }),
                    UndoChangeModel.GetAddress(Url, change.Product!.UpdatedAt, product: id)
                ),
                ProductChangeOutcome.Stale => Flash.Warn(T("Another user has changed this product. Look at the newest change first.")),
                _ => Flash.Warn(T("This product is deleted. Restore it first.")),
            }
        );
        return RedirectToPage("/Products/Revisions/History", new { id });
    }
}
