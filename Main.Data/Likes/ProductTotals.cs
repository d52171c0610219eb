using System.Text.Json;
using ProductPlatform.Database.Changes;
using ProductPlatform.Database.Searching;
using ProductPlatform.Database.Transactions;

namespace Main.Data.Likes;

/// <summary>The stored total of a product and the number of its likes, which should be equal.</summary>
public sealed record ProductTotal(int ProductId, int Total, int Likes);

/// <summary>The sum of the stored totals and the number of likes, of all products in the shop.</summary>
public sealed record LikeSums(long Totals, long Likes);

/// <summary>Maintains <see cref="Product.Likes"/>. A transaction locks a product before it changes its likes.</summary>
public static class ProductTotals
{
    public static Task<LikeSums> SumAsync(MainDbContext db, CancellationToken cancellationToken) =>
        db
            .Database.SqlQuery<LikeSums>(
                $"""
                SELECT
                    (SELECT CAST(COALESCE(SUM(likes), 0) AS SIGNED) FROM product WHERE deleted_at IS NULL AND likes <> 0) AS Totals,
                    (SELECT COUNT(*) FROM product_user JOIN product ON product.id = product_id WHERE deleted_at IS NULL) AS Likes
                """
            )
            .SingleAsync(cancellationToken);

    /// <summary>Counts the likes of a page of products. One statement reads both numbers, so traffic causes no difference.</summary>
    public static Task<List<ProductTotal>> CompareAsync(MainDbContext db, int after, int limit, CancellationToken cancellationToken) =>
        db
            .Products.Where(product => product.Id > after)
            .OrderBy(product => product.Id)
            .Take(limit)
            .Select(product => new ProductTotal(product.Id, product.Likes, db.Likes.Count(like => like.ProductId == product.Id)))
            .ToListAsync(cancellationToken);

    /// <summary>Sets the total of a product to the number of its likes. New likes of this product wait meanwhile.</summary>
    public static Task RecountAsync(MainDbContext db, int productId, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                await LockAsync(db, [productId], token);
                var likes = await db.Likes.CountAsync(like => like.ProductId == productId, token);

                // No like is added or removed, so the shop learns of the total as of a changed product.
                await db.Database.ExecuteSqlAsync(
                    $"""
                    UPDATE product SET likes = {likes},
                        admin_changed_at = IF(admin_changed_at = changed_at, UTC_TIMESTAMP(6), NULL), changed_at = UTC_TIMESTAMP(6)
                    WHERE id = {productId}
                    """,
                    token
                );
                await db.CountChangeAsync(token);
                return likes;
            },
            cancellationToken
        );

    /// <summary>Locks and returns the products that exist.</summary>
    internal static Task<Dictionary<int, LockedTotal>> LockAsync(
        MainDbContext db,
        IEnumerable<int> ids,
        CancellationToken cancellationToken
    ) => SelectAsync(db, ids, "FOR UPDATE", cancellationToken);

    /// <summary>Locks and returns the products that exist and that no other transaction has locked. It never waits.</summary>
    internal static Task<Dictionary<int, LockedTotal>> TryLockAsync(
        MainDbContext db,
        IEnumerable<int> ids,
        CancellationToken cancellationToken
    ) => SelectAsync(db, ids, "FOR UPDATE SKIP LOCKED", cancellationToken);

    /// <summary>Changes the totals of locked products. The lists of the API have no totals, so this doesn't count as a product change.</summary>
    internal static async Task AddAsync(MainDbContext db, Dictionary<int, int> differences, CancellationToken cancellationToken)
    {
        if (differences.Count == 0)
            return;

        var rows = JsonSerializer.Serialize(differences.Select(difference => new[] { difference.Key, difference.Value }));
        await db.Database.ExecuteSqlAsync(
            $"""
            UPDATE JSON_TABLE({rows}, '$[*]' COLUMNS (id INT PATH '$[0]', n INT PATH '$[1]')) AS liked
            STRAIGHT_JOIN product FORCE INDEX (PRIMARY) ON product.id = liked.id
            SET product.likes = GREATEST(0, product.likes + liked.n)
            """,
            cancellationToken
        );
    }

    /// <summary>The list of IDs is a derived table because MySQL can't lock rows through a table function.</summary>
    private static async Task<Dictionary<int, LockedTotal>> SelectAsync(
        MainDbContext db,
        IEnumerable<int> ids,
        string locking,
        CancellationToken cancellationToken
    )
    {
        var products = await db.ReadRowsAsync(
            $$"""
            SELECT product.id, product.likes, product.deleted_at
            FROM (SELECT id FROM JSON_TABLE({0}, '$[*]' COLUMNS (id INT PATH '$')) AS listed) AS wanted
            STRAIGHT_JOIN product FORCE INDEX (PRIMARY) ON product.id = wanted.id {{locking}}
            """,
            [JsonSerializer.Serialize(ids.Distinct().Order())],
            reader => (reader.GetInt32(0), new LockedTotal(reader.GetInt32(1), IsInShop: reader.IsDBNull(2))),
            cancellationToken
        );
        return products.ToDictionary();
    }
}

/// <param name="IsInShop">False for a hidden or deleted product.</param>
internal readonly record struct LockedTotal(int Likes, bool IsInShop);
