using Admin.Api.Dashboard.Products.Revisions;
using Admin.Application.Products.Bulk;

namespace Admin.Api.Dashboard.Products.Bulk;

/// <summary>Shows the preview of a change of many products, and saves exactly what it has shown.</summary>
[RequestSizeLimit(SeenPlan.MaxLength)]
[FormTextLimit(SeenPlan.MaxLength)]
[RequestFormLimits(ValueLengthLimit = SeenPlan.MaxLength)]
internal abstract class BulkPage(AdminDbContext db, ProductBatches batches) : PageModel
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

    protected async Task<List<ProductEdit>> ReadSelectedAsync(CancellationToken cancellationToken) =>
        await ReadAsync(await Selection.FindAsync(db, HttpContext, cancellationToken), cancellationToken);

    /// <summary>Returns false, and saves nothing, if the preview is outdated.</summary>
    protected async Task<bool> TrySaveAsync(string? seen, CancellationToken cancellationToken)
    {
        IsOutdated = true;
        if (SeenPlan.Read(seen, Change) is not { } confirmed)
            return false;

        var products = await ReadAsync(confirmed.Ids, cancellationToken);
        Conflicts =
        [
            .. products.Where(product => !confirmed.Contains(BulkPlan.Plan(product, Change))).Select(product => product.Content.Title),
        ];
        if (Conflicts.Count > 0)
            return false;

        await SaveAsync(confirmed, cancellationToken);
        return true;
    }

    private async Task SaveAsync(SeenPlan confirmed, CancellationToken cancellationToken)
    {
        Dictionary<int, string> left = [];
        var result = await batches.ApplyAsync(confirmed.Ids, Apply, User.Name(), cancellationToken);
        TempData.Add(
            result.Changed > 0
                ? UndoChangeModel.CreateFlash(this, DescribeResult(result.Changed), result.At, list: Selection.Filter ?? "?")
                : Flash.Warn(T("Nothing was changed."))
        );
        if (left.Count > 0)
            TempData.Add(ProductNotes.WereLeft(left.Values));

        ProductEdit Apply(ProductEdit product)
        {
            var line = BulkPlan.Plan(product, Change);
            if (confirmed.Contains(line))
                return product with { Content = line.Content };

            left[product.Id] = product.Content.Title;
            return product;
        }
    }

    private async Task<List<ProductEdit>> ReadAsync(IReadOnlyCollection<int> ids, CancellationToken cancellationToken) =>
        [.. (await CurrentProducts.ReadAsync(db, ids, cancellationToken)).Values.OrderBy(product => product.Id)];
}
