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

internal static class CurrentProducts
{
    internal static Task<bool> AnyAsync(AdminDbContext db, IReadOnlyCollection<int> ids, CancellationToken cancellationToken) =>
        db.Products.AnyAsync(product => ids.Contains(product.Id), cancellationToken);

    /// <summary>Reads the current values of products, to compare them with a change.</summary>
    internal static Task<Dictionary<int, ProductEdit>> ReadAsync(
        AdminDbContext db,
        IReadOnlyCollection<int> ids,
        CancellationToken cancellationToken
    ) =>
        db
            .Products.AsNoTracking()
            .Where(product => ids.Contains(product.Id))
            .ToDictionaryAsync(product => product.Id, ProductEdit.From, cancellationToken);
}
