namespace Admin.Api.Dashboard.Products.Bulk;

/// <summary>Gives the selected products, or all that match the filter, the prices from before their sale.</summary>
[Authorize(Policy = Permissions.ChangeProducts)]
internal sealed class EndSaleModel(AdminDbContext db, ProductBatches batches) : BulkPage(db, batches)
{
    public RedirectToPageResult OnGet() => RedirectToPage("/Products/Index", new { state = ProductFilter.Reduced });

    /// <param name="preview">Whether to ask first, as the list does. A script can end a sale with one request.</param>
    /// <param name="seen">The <see cref="SeenPlan"/>.</param>
    public async Task<IActionResult> OnPostAsync(
        [FromForm] Selection selection,
        [FromForm] bool preview,
        [FromForm] string? seen,
        CancellationToken cancellationToken
    )
    {
        Selection = selection;
        Change = new BulkChange { EndsSale = true };
        if (seen is not null && await TrySaveAsync(seen, cancellationToken))
            return LocalRedirect(Back);

        Plan = BulkPlan.Create(await ReadSelectedAsync(cancellationToken), Change);
        if (IsOutdated || (preview && Plan.Changes.Count > 0))
            return Page();

        if (Plan.Changes.Count == 0)
            TempData.Add(Flash.Warn(T("None of these products is reduced.")));
        else
            await SaveAsync([.. Plan.Changes.Select(line => line.Before.Id)], _ => true, cancellationToken);
        return LocalRedirect(Back);
    }

    protected override string DescribeResult(int count) =>
        Counted(count, "The sale of {0} product has ended.", "The sale of {0} products has ended.");
}
