using ProductPlatform.Database.Changes;
using ProductPlatform.Database.Transactions;

namespace Main.Data.Products;

/// <summary>The last change of a product.</summary>
/// <param name="IsInShop">False if the product is hidden or deleted.</param>
public readonly record struct ProductChange(int Id, DateTime At, bool IsInShop);

/// <summary>
/// The time after which changes are read. It stays behind the latest ones, because a change is committed later than it is made, and by
/// another clock. It stays only a number of changes behind, so that each request doesn't check a whole import again.
/// </summary>
public readonly record struct ChangeCursor(DateTime After)
{
    private const int RepeatedVisibleChanges = 256;
    private const int RepeatedChanges = 4096;

    /// <summary>Call it before reading all products.</summary>
    public static async Task<ChangeCursor> StartAsync(MainDbContext db, DateTime now, CancellationToken cancellationToken)
    {
        var start = new ChangeCursor(now - ChangeCounter.MaxDelay);
        return start.Advance(await start.ReadLatestAsync(db, RepeatedChanges + 1, cancellationToken), now);
    }

    /// <summary>Returns the products that can have changed, and the next position.</summary>
    public async Task<(List<ProductChange> Changes, ChangeCursor Next)> ReadAsync(
        MainDbContext db,
        DateTime now,
        CancellationToken cancellationToken
    )
    {
        var changes = await ReadLatestAsync(db, int.MaxValue, cancellationToken);
        return (changes, Advance(changes, now));
    }

    /// <summary>Returns the time for a new change. It follows the stored ones, even if they have the time of a faster clock.</summary>
    internal static async Task<DateTime> ChooseTimeAsync(MainDbContext db, DateTime now, CancellationToken cancellationToken)
    {
        var latest = await db.ReadRowsAsync(
            "SELECT changed_at FROM product FORCE INDEX (ix_product_changed_at) WHERE changed_at BETWEEN {0} AND {1} ORDER BY changed_at DESC LIMIT 1",
            [now, now + ChangeCounter.MaxDelay],
            reader => reader.GetDateTime(0),
            cancellationToken
        );
        return latest is [var stored] ? stored.AddMicroseconds(1) : now;
    }

    private ChangeCursor Advance(List<ProductChange> changes, DateTime now)
    {
        var passed = changes.Where(change => change.IsInShop).Skip(RepeatedVisibleChanges).Concat(changes.Skip(RepeatedChanges));
        return new ChangeCursor(
            passed.Select(change => change.At).Where(at => at < now).Concat([After, now - ChangeCounter.MaxDelay]).Max()
        );
    }

    private Task<List<ProductChange>> ReadLatestAsync(MainDbContext db, int limit, CancellationToken cancellationToken) =>
        db.ReadRowsAsync(
            """
            SELECT id, changed_at, deleted_at FROM product FORCE INDEX (ix_product_changed_at)
            WHERE changed_at > {0} ORDER BY changed_at DESC LIMIT {1}
            """,
            [After, limit],
            reader => new ProductChange(reader.GetInt32(0), reader.GetDateTime(1), IsInShop: reader.IsDBNull(2)),
            cancellationToken
        );
}
