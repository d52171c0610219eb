using ProductPlatform.Catalogue;
using ProductPlatform.Database.Retention;

namespace Admin.Data.Products;

/// <summary>
/// Stores the names by which other programs know imported products, such as Shopify's handles. They have a table of their own, so they
/// are no part of a product's versions, and a restored product has its handle again.
/// </summary>
public static class ProductHandles
{
    /// <summary>Gives each handle to its product. A product has one handle, and a handle one product.</summary>
    internal static async Task SaveHandlesAsync(
        this AdminDbContext db,
        IEnumerable<(int ProductId, string? Handle)> handles,
        CancellationToken cancellationToken
    )
    {
        var values = handles
            .Where(row => row.Handle is not null)
            .SelectMany(row => new object[] { row.ProductId, SkuKeys.From(row.Handle!) })
            .ToList();
        if (values.Count == 0)
            return;

        var rows = Enumerable.Range(0, values.Count / 2).Select(row => $"({{{2 * row}}}, {{{2 * row + 1}}})");
        var statement = "REPLACE INTO product_handles (product_id, handle_key) VALUES " + string.Join(", ", rows);
        await db.Database.ExecuteSqlRawAsync(statement, values, cancellationToken);
    }

    /// <summary>Deletes the handles of products that can no longer be restored.</summary>
    internal static async Task<int> DeleteUnusedAsync(AdminDbContext db, CancellationToken cancellationToken)
    {
        var ids = await db
            .ProductHandles.Select(handle => handle.ProductId)
            .Where(id => !db.Products.Any(product => product.Id == id) && !db.ProductHistory.Any(entry => entry.ProductId == id))
            .OrderBy(id => id)
            .Take(RetentionRule.MaxBatchSize)
            .ToListAsync(cancellationToken);
        return await db.ProductHandles.Where(handle => ids.Contains(handle.ProductId)).ExecuteDeleteAsync(cancellationToken);
    }
}

public sealed class ProductHandle
{
    public int ProductId { get; init; }

    /// <summary>See <see cref="SkuKeys.From"/>.</summary>
    public required string HandleKey { get; init; }
}
