using ProductPlatform.Database.Transactions;

namespace Main.Data.Likes;

public static class HeartQueries
{
    /// <summary>Returns the products that a visitor likes, the latest like first. They include hidden and deleted ones.</summary>
    public static async Task<List<int>> ReadHeartsAsync(this MainDbContext db, Guid visitor, CancellationToken cancellationToken)
    {
        // The index of the visitors has both columns, so the database reads no row.
        var likes = await db.OnOneConnectionAsync(
            token =>
                db.ReadRowsAsync(
                    "SELECT id, product_id FROM product_user WHERE visitor_id = {0}",
                    [visitor],
                    reader => (Id: reader.GetInt64(0), Product: reader.GetInt32(1)),
                    token
                ),
            cancellationToken
        );
        return [.. likes.OrderByDescending(like => like.Id).Select(like => like.Product)];
    }
}
