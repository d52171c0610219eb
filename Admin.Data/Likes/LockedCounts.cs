using System.Text.Json;

namespace Admin.Data.Likes;

/// <summary>
/// The like counts of some products, locked until the end of the transaction. The count of a deleted product is in its last history entry,
/// so that it returns when the product is restored.
/// </summary>
internal sealed class LockedCounts
{
    private readonly AdminDbContext _db;
    private readonly Dictionary<int, long> _existing = [];
    private Dictionary<int, ProductRevision> _deleted = [];

    private LockedCounts(AdminDbContext db) => _db = db;

    /// <summary>
    /// Locks the counts. For products that don't exist, the history entries are locked first, as in a restore. The products are then looked
    /// up again, which waits for a running deletion. Only then is the last entry read, because a deletion adds one without taking the lock.
    /// </summary>
    internal static async Task<LockedCounts> LockAsync(AdminDbContext db, IEnumerable<int> products, CancellationToken cancellationToken)
    {
        var counts = new LockedCounts(db);
        var absent = await counts.LockProductsAsync([.. products.Distinct().Order()], cancellationToken);
        if (absent.Count > 0)
        {
            await db.LockHistoryAsync(absent, cancellationToken);
            var deleted = await counts.LockProductsAsync(absent, cancellationToken);
            counts._deleted = await db.LockLastEntriesAsync(deleted, cancellationToken);
        }

        return counts;
    }

    /// <summary>Returns the count at the time of the lock, without the initial likes; null if the product never existed.</summary>
    internal long? Find(int product)
    {
        if (_existing.TryGetValue(product, out var count))
            return count;
        return _deleted.TryGetValue(product, out var entry) ? (long)entry.Likes - (long)entry.InitialLikes : null;
    }

    /// <summary>Adds positive or negative numbers to the counts. Products that never existed are ignored.</summary>
    internal async Task AddAsync(Dictionary<int, int> differences, CancellationToken cancellationToken)
    {
        foreach (var (product, entry) in _deleted)
        {
            if (differences.TryGetValue(product, out var difference))
            {
                await _db.Database.ExecuteSqlAsync(
                    $"UPDATE product_history SET likes = likes + {difference} WHERE id = {entry.Id}",
                    cancellationToken
                );
            }
        }

        var rows = differences.Where(row => _existing.ContainsKey(row.Key)).Select(row => new[] { row.Key, row.Value }).ToList();
        if (rows.Count == 0)
            return;

        await _db.Database.ExecuteSqlAsync(
            $"""
            UPDATE JSON_TABLE({JsonSerializer.Serialize(rows)}, '$[*]' COLUMNS (id INT PATH '$[0]', n INT PATH '$[1]')) AS liked
            STRAIGHT_JOIN product FORCE INDEX (PRIMARY) ON product.id = liked.id
            SET product.likes = product.likes + liked.n
            """,
            cancellationToken
        );
        await _db.CountChangeAsync(cancellationToken);
    }

    /// <summary>
    /// Locks the products in the order of their IDs, so that two batches with common products wait for each other instead of deadlocking.
    /// The list of IDs is a derived table because MySQL can't lock rows through a table function.
    /// </summary>
    /// <returns>The IDs of the products that don't exist.</returns>
    private async Task<List<int>> LockProductsAsync(List<int> ids, CancellationToken cancellationToken)
    {
        var products = await _db.ReadRowsAsync(
            """
            SELECT product.id, product.likes, product.initial_likes
            FROM (SELECT id FROM JSON_TABLE({0}, '$[*]' COLUMNS (id INT PATH '$')) AS listed) AS wanted
            STRAIGHT_JOIN product FORCE INDEX (PRIMARY) ON product.id = wanted.id FOR UPDATE
            """,
            [JsonSerializer.Serialize(ids)],
            reader => (Id: reader.GetInt32(0), Count: (long)(reader.GetFieldValue<ulong>(1) - reader.GetFieldValue<ulong>(2))),
            cancellationToken
        );
        foreach (var (id, count) in products)
            _existing[id] = count;
        return ids.FindAll(id => !_existing.ContainsKey(id));
    }
}
