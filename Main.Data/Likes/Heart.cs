using ProductPlatform.Database.Transactions;

namespace Main.Data.Likes;

/// <summary>A product that a visitor likes.</summary>
/// <param name="IsInShop">False if the product is hidden or deleted.</param>
public sealed record Heart(int ProductId, bool IsInShop);

public static class HeartQueries
{
    /// <summary>Returns the products that a visitor likes, the latest like first.</summary>
    public static Task<List<Heart>> ReadHeartsAsync(this MainDbContext db, Guid visitor, CancellationToken cancellationToken) =>
        db.OnOneConnectionAsync(
            token =>
                db.ReadRowsAsync(
                    """
                    SELECT liked.product_id, product.id IS NOT NULL AND product.deleted_at IS NULL
                    FROM product_user AS liked LEFT JOIN product ON product.id = liked.product_id
                    WHERE liked.visitor_id = {0} ORDER BY liked.id DESC
                    """,
                    [visitor],
                    reader => new Heart(reader.GetInt32(0), reader.GetBoolean(1)),
                    token
                ),
            cancellationToken
        );
}
