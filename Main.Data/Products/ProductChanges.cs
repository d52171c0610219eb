using ProductPlatform.Database.Transactions;

namespace Main.Data.Products;

/// <summary>The last change of a product.</summary>
/// <param name="IsInShop">False if the product is hidden or deleted.</param>
public readonly record struct ProductChange(int Id, DateTime At, bool IsInShop);

public static class ProductChanges
{
    /// <summary>Returns the latest changes since a time, the latest first.</summary>
    public static Task<List<ProductChange>> ReadLatestChangesAsync(
        this MainDbContext db,
        DateTime since,
        int limit,
        CancellationToken cancellationToken
    ) =>
        db.ReadRowsAsync(
            """
            SELECT id, changed_at, deleted_at FROM product FORCE INDEX (ix_product_changed_at)
            WHERE changed_at >= {0} ORDER BY changed_at DESC LIMIT {1}
            """,
            [since, limit],
            reader => new ProductChange(reader.GetInt32(0), reader.GetDateTime(1), IsInShop: reader.IsDBNull(2)),
            cancellationToken
        );
}
