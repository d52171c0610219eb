using Admin.Application.Products.Bulk;

namespace Admin.Api.Dashboard.Products.Bulk;

/// <summary>Gives the selected products, or all that match the filter, the prices from before their sale.</summary>
[Authorize(Policy = Permissions.ChangeProducts)]
internal sealed class EndSaleModel(AdminDbContext db, BulkOperations bulk) : BulkPage(db, bulk)
{
    public RedirectToPageResult OnGet() => RedirectToPage("/Products/Index", new { state = ProductFilter.Reduced });

    /// <param name="seen">The <see cref="SeenPlan"/>.</param>
    public async Task<IActionResult> OnPostAsync(
        [FromForm] Selection selection,
        [FromForm] string? seen,
        CancellationToken cancellationToken
    )
    {
        Selection = selection;
        Change = new BulkChange { EndsSale = true };
        if (seen is not null && await TrySaveAsync(seen, cancellationToken))
            return LocalRedirect(Back);

        Plan = BulkPlan.Create(await ReadSelectedAsync(cancellationToken), Change);
        if (IsOutdated || Plan.Changes.Count > 0)
            return Page();

        TempData.Add(Flash.Warn(T("None of these products is reduced.")));
        return LocalRedirect(Back);
    }

    protected override string DescribeResult(int count) =>
        Counted(count, "The sale of {0} product has ended.", "The sale of {0} products has ended.");
}
