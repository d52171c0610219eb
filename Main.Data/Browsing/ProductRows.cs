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
}
