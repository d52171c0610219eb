using Admin.Api.Languages;

namespace Admin.Api.Dashboard.Products.Bulk;

/// <summary>Restores one product, the products of a bulk deletion, or the selected products.</summary>
[Authorize(Policy = Permissions.AddProducts)]
[SkuInUse]
internal sealed class RestoreSelectedModel(AdminDbContext db, ProductBatches batches) : PageModel
{
    public RedirectToPageResult OnGet() => RedirectToPage("/Products/Index", new { state = "deleted" });

    /// <param name="at">The time of a bulk deletion by this user, in ticks; replaces the selection.</param>
    public async Task<IActionResult> OnPostAsync(
        [FromForm] Selection selection,
        [FromQuery(Name = "id")] int? one,
        [FromQuery] long? at,
        [FromQuery] string? list,
        CancellationToken cancellationToken
    )
    {
        var ids =
            one is { } id ? [id]
            : Times.FromTicks(at) is { } time ? await batches.FindDeletedAsync(time, User.Name(), cancellationToken)
            : await selection.FindAsync(db, HttpContext, cancellationToken);
        var (restored, skusInUse) = await batches.RestoreAsync(ids, User.Name(), cancellationToken);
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

        return LocalRedirect(Url.List("/Products/Index", list));
    }
}
