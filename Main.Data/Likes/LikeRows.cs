using System.Text.Json;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Messaging.Publishing;

namespace Main.Data.Likes;

/// <summary>
/// Inserts and deletes likes of products that the caller has locked. Each statement processes all likes, because separate statements take
/// much longer.
/// </summary>
internal static class LikeRows
{
    private const string OfUsers = """
        JSON_TABLE({0}, '$[*]' COLUMNS (user_id INT PATH '$[0]', product_id INT PATH '$[1]')) AS liked
        STRAIGHT_JOIN product_user AS existing FORCE INDEX (ux_product_user_user_product)
        ON existing.user_id = liked.user_id AND existing.product_id = liked.product_id
        """;

    private const string OfVisitors = """
        JSON_TABLE({0}, '$[*]' COLUMNS (visitor_id CHAR(36) CHARACTER SET ascii PATH '$[0]', product_id INT PATH '$[1]')) AS liked
        STRAIGHT_JOIN product_user AS existing FORCE INDEX (ux_product_user_visitor_product)
        ON existing.visitor_id = liked.visitor_id AND existing.product_id = liked.product_id
        """;

    /// <returns>The likes that didn't exist yet.</returns>
    internal static async Task<List<NewLike>> AddAsync(MainDbContext db, List<NewLike> likes, CancellationToken cancellationToken) =>
        [
            .. await InsertAsync(db, likes, like => like.UserId, "user_id", OfUsers, cancellationToken),
            .. await InsertAsync(db, likes, like => like.VisitorId, "visitor_id", OfVisitors, cancellationToken),
        ];

    /// <summary>Replaces likes with rows of <see cref="RemovedLike"/>.</summary>
    /// <returns>The removals that found a like, with their events.</returns>
    internal static async Task<Dictionary<LikeRemoval, OutboxMessage>> RemoveAsync(
        MainDbContext db,
        List<LikeRemoval> removals,
        CancellationToken cancellationToken
    )
    {
        if (removals.Count == 0)
            return [];

        var requests = removals.ToLookup(removal => (removal.VisitorId, removal.ProductId));
        var likes = await db.ReadRowsAsync(
            $"SELECT existing.id, existing.message_id, existing.visitor_id, existing.product_id FROM {OfVisitors}",
            [JsonSerializer.Serialize(requests.Select(like => new object[] { like.Key.VisitorId, like.Key.ProductId }))],
            reader =>
                (Id: reader.GetInt64(0), MessageId: reader.GetGuid(1), Removal: requests[(reader.GetGuid(2), reader.GetInt32(3))].First()),
            cancellationToken
        );
        var events = likes.ToDictionary(like => like.Removal, like => like.Removal.CreateEvent(like.MessageId));
        foreach (var (id, messageId, removal) in likes)
        {
            db.RemovedLikes.Add(
                new RemovedLike
                {
                    Id = id,
                    ProductId = removal.ProductId,
                    MessageId = messageId,
                    RemovalId = events[removal].MessageId,
                    RemovedAt = events[removal].OccurredAt,
                }
            );
        }

        await db.SaveChangesAsync(cancellationToken);

        // Force the index, because a scan of a small table would wait for the rows that other transactions have locked.
        await db.Database.ExecuteSqlAsync(
            $"""
            DELETE product_user
            FROM JSON_TABLE({JsonSerializer.Serialize(likes.Select(like => like.Id))}, '$[*]' COLUMNS (id BIGINT PATH '$')) AS removed
            STRAIGHT_JOIN product_user FORCE INDEX (PRIMARY) ON product_user.id = removed.id
            """,
            cancellationToken
        );
        return events;
    }

    /// <summary>
    /// Inserts the likes of one kind of liker. The statement contains a list of values, because an INSERT … SELECT holds the
    /// auto-increment lock of the table while it waits for a locked row, which blocks all other likes (innodb_autoinc_lock_mode=1, the
    /// default of MariaDB).
    /// </summary>
    private static async Task<IEnumerable<NewLike>> InsertAsync(
        MainDbContext db,
        List<NewLike> all,
        Func<NewLike, object?> getLiker,
        string likerColumn,
        string existingRows,
        CancellationToken cancellationToken
    )
    {
        // Sort by the unique key, so that all batches lock rows in the same order.
        var likes = all.Where(like => getLiker(like) is not null).OrderBy(getLiker).ThenBy(like => like.ProductId).ToList();
        if (likes.Count == 0)
            return [];

        var rows = Enumerable.Range(0, likes.Count).Select(row => $"({{{3 * row + 1}}}, {{{3 * row + 2}}}, {{{3 * row + 3}}})");
        var stored = await db.ReadRowsAsync(
            $"""
            INSERT INTO product_user ({likerColumn}, product_id, message_id) VALUES {string.Join(", ", rows)}
            ON DUPLICATE KEY UPDATE product_id = product_user.product_id;
            SELECT existing.message_id FROM {existingRows} WHERE existing.message_id IS NOT NULL
            """,
            [
                JsonSerializer.Serialize(likes.Select(like => new[] { getLiker(like), like.ProductId })),
                .. likes.SelectMany(like => (object[])[getLiker(like)!, like.ProductId, like.Event.MessageId]),
            ],
            reader => reader.GetGuid(0),
            cancellationToken
        );
        return likes.IntersectBy(stored, like => like.Event.MessageId);
    }
}
