using Microsoft.AspNetCore.WebUtilities;

namespace Admin.Api.Dashboard.Products.Bulk;

/// <summary>The products of a bulk action: the selected ones, or all that the filter finds.</summary>
internal sealed class Selection
{
    [FromForm(Name = "id")]
    public List<int> Ids { get; set; } = [];

    public bool Everything { get; set; }
    public string? Filter { get; set; }

    internal async Task<IReadOnlyList<int>> FindAsync(AdminDbContext db, HttpContext context, CancellationToken cancellationToken)
    {
        if (!Everything)
            return [.. Ids.Distinct()];

        var filter = new ProductFilter(context, new QueryCollection(QueryHelpers.ParseQuery(Filter))) { NeedsExactCategory = true };
        return await filter.FindIdsAsync(db, cancellationToken);
    }
}
