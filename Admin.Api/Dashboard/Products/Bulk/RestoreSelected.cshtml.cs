using Admin.Application.Products.Bulk;
using Admin.Languages;

namespace Admin.Api.Dashboard.Products.Bulk;

/// <summary>Restores one product, the products of a bulk deletion, or the selected products.</summary>
[Authorize(Policy = Permissions.AddProducts)]
[Authorize(Policy = Permissions.ViewProducts)]
[SkuInUse]
internal sealed class RestoreSelectedModel(AdminDbContext db, ProductBatches batches, BulkOperations bulk) : PageModel
{
    internal const int MaxShown = 100;

    /// <summary>The reduced prices are only examples, and must not push the button out of sight.</summary>
    internal const int MaxReducedShown = 10;

    internal Selection Selection { get; private set; } = new();
    internal Restoration Preview { get; private set; } = null!;
    internal IReadOnlyList<Product> Reduced { get; private set; } = [];
    internal string Back { get; private set; } = "";

    public RedirectToPageResult OnGet() => RedirectToPage("/Products/Index", new { state = "deleted" });

    /// <param name="at">The time of a bulk deletion by this user, in ticks; replaces the selection.</param>
    /// <param name="check">Whether to ask first if a product would return reduced, or with other values than it had.</param>
    public async Task<IActionResult> OnPostAsync(
        [FromForm] Selection selection,
        [FromQuery(Name = "id")] int? one,
        [FromQuery] long? at,
        [FromQuery] string? list,
        [FromQuery] bool check,
        CancellationToken cancellationToken
    )
    {
        var ids =
            one is { } id ? [id]
            : Times.FromTicks(at) is { } time ? await batches.FindDeletedAsync(time, User.Name(), cancellationToken)
            : await selection.FindAsync(db, HttpContext, cancellationToken);
        Back = Url.List("/Products/Index", list);
        if (check)
        {
            Selection = selection;
            Preview = await batches.PreviewRestoreAsync(ids, cancellationToken);
            Reduced = [.. Preview.Products.Where(product => product.Content.Details.GetPricing().IsReduced)];
            if (Preview.Differences.Count + Reduced.Count > 0)
                return Page();
        }

        var (restored, differences) = await bulk.RestoreAsync(this.Actor, ids, cancellationToken);
        TempData.Add(
            restored switch
            {
                [] when ids.Count == 0 => Flash.Warn(T("No product was selected.")),
                [] => Flash.Warn(T("Nothing was restored: no product of these is deleted now.")),
                [var only] => Flash.Done(
                    T("The product {0} was restored."),
                    only.Title,
                    Url.Page("/Products/Editing/Change", new { only.Id })
                ),
                _ => Flash.Done(T("{0} products were restored.", Numbers.Format(restored.Count))),
            }
        );
        AddNotes(differences);
        return LocalRedirect(Back);
    }

    internal static string DescribeRename(RestoreDifference difference) =>
        T("The category “{0}” is now called “{1}”.", difference.Deleted.Details.Category, difference.Restored.Details.Category);

    private void AddNotes(IReadOnlyList<RestoreDifference> differences)
    {
        if (differences.FirstOrDefault(difference => difference.HasNewCategory) is { } renamed)
            TempData.Add(Flash.Done(DescribeRename(renamed)));

        var skusInUse = differences.Select(difference => difference.LostSku).OfType<string>().ToList();
        if (skusInUse.Count > 0)
        {
            TempData.Add(
                Flash.Warn(
                    Counted(
                        skusInUse.Count,
                        "{0} product is restored without its SKU, because another product now has “{1}”.",
                        "{0} products are restored without their SKUs, because other products now have them, such as “{1}”.",
                        skusInUse[0]
                    )
                )
            );
        }
    }
}
