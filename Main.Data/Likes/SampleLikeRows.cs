using System.Text.Json;
using ProductPlatform.Messaging.Contracts;

namespace Main.Data.Likes;

/// <summary>
/// Stores the likes of the sample data. They belong to visitors that no cookie can name, and have no events, because Admin has counted
/// them already.
/// </summary>
internal static class SampleLikeRows
{
    internal static async Task ReplaceAsync(MainDbContext db, SampleLikeCount count, CancellationToken cancellationToken)
    {
        // The product's event is in another queue. Until it arrives, the product is stored like a deleted one.
        // The time of the change makes the shop read the total again, because removed sample likes leave no rows.
        await db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO product (id, title, image, version, deleted_at, changed_at)
            VALUES ({count.Id}, '', '', 0, UTC_TIMESTAMP(), UTC_TIMESTAMP())
            ON DUPLICATE KEY UPDATE
                admin_changed_at = IF(admin_changed_at = changed_at, UTC_TIMESTAMP(6), NULL), changed_at = UTC_TIMESTAMP(6)
            """,
            cancellationToken
        );
        var removed = await db
            .Likes.Where(like => like.ProductId == count.Id && like.VisitorId != null && like.MessageId == null)
            .ExecuteDeleteAsync(cancellationToken);
        var visitors = JsonSerializer.Serialize(Enumerable.Range(1, count.Likes).Select(number => new Guid(number, 0, 0, new byte[8])));
        var added = await db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO product_user (visitor_id, product_id)
            SELECT visitor.id, {count.Id} FROM JSON_TABLE({visitors}, '$[*]' COLUMNS (id CHAR(36) CHARACTER SET ascii PATH '$')) AS visitor
            """,
            cancellationToken
        );
        await ProductTotals.AddAsync(db, new() { [count.Id] = added - removed }, cancellationToken);
    }
}
