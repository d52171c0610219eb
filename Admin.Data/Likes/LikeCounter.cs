using System.Text.Json;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Receiving;

namespace Admin.Data.Likes;

/// <summary>Counts likes. The count is increased in SQL, so parallel workers can't overwrite each other's changes.</summary>
public sealed partial class LikeCounter(TimeProvider time, ILogger<LikeCounter> logger) : IBatchHandler<AdminDbContext, ProductLiked>
{
    public async Task HandleAsync(AdminDbContext db, IReadOnlyList<ProductLiked> events, CancellationToken cancellationToken)
    {
        if (events.Count == 0)
            return;

        var likes = events.CountBy(like => like.ProductId).ToDictionary();
        var counts = await LockedCounts.LockAsync(db, likes.Keys, cancellationToken);
        foreach (var (product, count) in likes.Where(like => counts.Find(like.Key) is null).ToList())
        {
            Log.UnknownProduct(logger, product, count);
            likes.Remove(product);
        }

        var foreign = events.Where(like => like.IsForeign && likes.ContainsKey(like.ProductId)).CountBy(like => like.ProductId);
        await ForeignLikeCount.AddAsync(db, foreign.Select(count => (count.Key, (long)count.Value)), cancellationToken);
        await CountPeriodAsync(db, likes, cancellationToken);
        await counts.AddAsync(likes, cancellationToken);
    }

    /// <summary>Counts the likes by quarter hour. The locks on the products prevent deadlocks here, too.</summary>
    private Task<int> CountPeriodAsync(AdminDbContext db, Dictionary<int, int> likes, CancellationToken cancellationToken)
    {
        var rows = JsonSerializer.Serialize(likes.OrderBy(like => like.Key).Select(like => new[] { like.Key, like.Value }));
        var start = LikePeriod.GetStart(time.GetUtcNow().UtcDateTime);
        return db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO product_likes_hourly (product_id, hour, likes)
            SELECT liked.id, {start}, liked.n
            FROM JSON_TABLE({rows}, '$[*]' COLUMNS (id INT PATH '$[0]', n INT PATH '$[1]')) AS liked
            ON DUPLICATE KEY UPDATE likes = product_likes_hourly.likes + liked.n
            """,
            cancellationToken
        );
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Ignored {Count} likes of product {Product}, because this product never existed.")]
        internal static partial void UnknownProduct(ILogger logger, int product, int count);
    }
}
