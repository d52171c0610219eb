using System.Text.Json;
using ProductPlatform.Database.Transactions;

namespace Main.Data.Likes;

/// <summary>A like from the Python services.</summary>
public sealed record ImportedLike(int UserId, int ProductId);

/// <param name="UnknownProducts">The number of likes for products that Main does not have.</param>
public sealed record LikeImportOutcome(int Added, int UnknownProducts);

/// <summary>Imports likes, one per user and product. It creates no events, because Admin has already counted these likes.</summary>
public sealed class LikeImport(MainDbContext db)
{
    public Task<LikeImportOutcome> StoreAsync(IReadOnlyCollection<ImportedLike> likes, CancellationToken cancellationToken) =>
        db.InTransactionAsync(token => InsertAsync(likes, token), cancellationToken);

    private async Task<LikeImportOutcome> InsertAsync(IReadOnlyCollection<ImportedLike> likes, CancellationToken cancellationToken)
    {
        var products = await ProductTotals.LockAsync(db, likes.Select(like => like.ProductId), cancellationToken);
        var known = likes.Where(like => products.GetValueOrDefault(like.ProductId).IsInShop).ToList();
        var rows = JsonSerializer.Serialize(known.Distinct().Select(like => new[] { like.UserId, like.ProductId }));
        var productsOfNewLikes = await db
            .Database.SqlQuery<int>(
                $"""
                SELECT liked.product_id AS Value
                FROM JSON_TABLE({rows}, '$[*]' COLUMNS (user_id INT PATH '$[0]', product_id INT PATH '$[1]')) AS liked
                LEFT JOIN product_user AS existing ON existing.user_id = liked.user_id AND existing.product_id = liked.product_id
                WHERE existing.id IS NULL
                """
            )
            .ToListAsync(cancellationToken);
        var added = await db.Database.ExecuteSqlAsync(
            $"""
            INSERT IGNORE INTO product_user (user_id, product_id)
            SELECT liked.user_id, liked.product_id
            FROM JSON_TABLE({rows}, '$[*]' COLUMNS (user_id INT PATH '$[0]', product_id INT PATH '$[1]')) AS liked
            """,
            cancellationToken
        );
        await ProductTotals.AddAsync(db, productsOfNewLikes.CountBy(id => id).ToDictionary(), cancellationToken);
        return new LikeImportOutcome(added, likes.Count - known.Count);
    }
}
