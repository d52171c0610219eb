using System.Text.Json;

namespace Main.Data.Browsing;

/// <summary>
/// Reads visible products by their IDs. Each statement has a constant text. For <c>Contains</c>, the provider would write the IDs into the
/// text, and so generate the statement for every call.
/// </summary>
public static class ProductRows
{
    /// <summary>Returns the visible ones of these products, in any order.</summary>
    public static IQueryable<Product> VisibleProducts(this MainDbContext db, IEnumerable<int> ids) =>
        db.Products.FromSql(
            $"""
            SELECT product.* FROM JSON_TABLE({JsonSerializer.Serialize(ids)}, '$[*]' COLUMNS (id INT PATH '$')) AS listed
            STRAIGHT_JOIN product FORCE INDEX (PRIMARY) ON product.id = listed.id WHERE product.deleted_at IS NULL
            """
        );

    /// <summary>
    /// Returns a visible product and the next older ones whose category is equal in the collation of the database, the newest first. That
    /// includes categories that differ in accents. For a product without a category, these are others without one.
    /// </summary>
    /// <returns>A list that doesn't start with the product if that isn't visible.</returns>
    public static Task<List<Product>> ReadWithOlderAsync(this MainDbContext db, int id, int older, CancellationToken cancellationToken) =>
        // With a join instead of the subquery, MariaDB would read and sort the whole category.
        db
            .Products.FromSql(
                $"""
                SELECT * FROM product FORCE INDEX (ix_product_category)
                WHERE deleted_at IS NULL AND id <= {id}
                    AND category <=> (SELECT category FROM product FORCE INDEX (PRIMARY) WHERE id = {id})
                ORDER BY id DESC LIMIT {older + 1}
                """
            )
            .AsNoTracking()
            .ToListAsync(cancellationToken);
}
