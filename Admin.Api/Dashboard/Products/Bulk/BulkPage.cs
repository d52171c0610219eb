using Admin.Api.Dashboard.Products.Revisions;
using Admin.Application.Products;
using Admin.Application.Products.Bulk;

namespace Admin.Api.Dashboard.Products.Bulk;

/// <summary>Shows the preview of a change of many products, and saves exactly what it has shown.</summary>
[RequestSizeLimit(SeenPlan.MaxLength)]
[FormTextLimit(SeenPlan.MaxLength)]
[RequestFormLimits(ValueLengthLimit = SeenPlan.MaxLength)]
internal abstract class BulkPage(AdminDbContext db, BulkOperations bulk) : PageModel
{
    internal const int MaxShown = 100;

    internal Selection Selection { get; private protected set; } = new();
    internal BulkChange Change { get; private protected set; } = new();

    /// <summary>The preview; null before the user has requested it.</summary>
    internal BulkPlan? Plan { get; private protected set; }

    /// <summary>Whether products or fields have changed since the preview that the user has confirmed.</summary>
    internal bool IsOutdated { get; private set; }

    /// <summary>The titles of the products in which a previewed field has changed.</summary>
    internal IReadOnlyList<string> Conflicts { get; private set; } = [];

    internal string Back => Url.List("/Products/Index", Selection.Filter);

    protected abstract string DescribeResult(int count);

    protected async Task<List<ProductEdit>> ReadSelectedAsync(CancellationToken cancellationToken)
    {
        var ids = await Selection.FindAsync(db, HttpContext, cancellationToken);
        return [.. (await CurrentProducts.ReadAsync(db, ids, cancellationToken)).Values.OrderBy(product => product.Id)];
    }

    /// <summary>Returns false, and saves nothing, if the preview is outdated.</summary>
    protected async Task<bool> TrySaveAsync(string? seen, CancellationToken cancellationToken)
    {
        IsOutdated = true;
        if (SeenPlan.Read(seen, Change) is not { } confirmed)
            return false;

        var (saved, outdated) = await bulk.ApplyAsync(this.Actor, Change, confirmed, cancellationToken);
        Conflicts = [.. outdated.Select(product => product.Content.Title)];
        if (Conflicts.Count > 0)
            return false;

        TempData.Add(
            saved.Changed > 0
                ? UndoChangeModel.CreateFlash(this, DescribeResult(saved.Changed), saved.At, list: Selection.Filter ?? "?")
                : Flash.Warn(T("Nothing was changed."))
        );
        return true;
    }
}
