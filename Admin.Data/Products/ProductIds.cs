namespace Admin.Data.Products;

public static class ProductIds
{
    /// <summary>Whether no ID was ever given to a product. Main ignores a new product with the ID of a deleted one.</summary>
    public static async Task<bool> HasNeverHadProductsAsync(this AdminDbContext db, CancellationToken cancellationToken) =>
        !await db.Products.AnyAsync(cancellationToken)
        && !await db.ProductHistory.AnyAsync(cancellationToken)
        && !await db.Set<FeedState>().AnyAsync(feed => feed.ExpiredPosition > 0, cancellationToken);

    /// <summary>
    /// Ensures that new products get IDs above <paramref name="highest"/>. InnoDB continues from the highest ID that was ever stored, so
    /// this method inserts and deletes a row in one transaction. ALTER TABLE would wait for all transactions that have read the table, and
    /// would block all others during this time.
    /// </summary>
    internal static Task ReserveProductIdsAsync(this AdminDbContext db, int highest, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                if (highest < 1 || await db.Products.AnyAsync(product => product.Id >= highest, token))
                    return false;

                await db.Database.ExecuteSqlAsync(
                    $"""
                    INSERT INTO product (id, title, image, likes, initial_likes, version, created_at, updated_at)
                    VALUES ({highest}, '', '', 0, 0, 0, UTC_TIMESTAMP(), UTC_TIMESTAMP())
                    """,
                    token
                );
                await db.Database.ExecuteSqlAsync($"DELETE FROM product WHERE id = {highest}", token);
                return true;
            },
            cancellationToken
        );
}
