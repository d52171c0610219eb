using System.Text.Json;

namespace Admin.Data.Products;

internal static class ProductLock
{
    /// <summary>
    /// Locks the products in the order of their IDs, as all code does, so that transactions can't deadlock. The context doesn't track them.
    /// </summary>
    internal static Task<List<Product>> LockProductsAsync(
        this AdminDbContext db,
        IReadOnlyCollection<int> ids,
        CancellationToken cancellationToken
    )
    {
        var wanted = JsonSerializer.Serialize(ids);
        return db
            .Products.FromSql(
                $"""
                SELECT product.* FROM product
                WHERE product.id IN (SELECT id FROM JSON_TABLE({wanted}, '$[*]' COLUMNS (id INT PATH '$')) AS wanted)
                ORDER BY product.id FOR UPDATE
                """
            )
            .AsNoTracking()
            .ToListAsync(cancellationToken);
    }
}
