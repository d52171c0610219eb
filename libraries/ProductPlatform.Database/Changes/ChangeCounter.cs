namespace ProductPlatform.Database.Changes;

/// <summary>
/// Counts the committed changes of some connections. The sum over all rows is the version of the data, which grows with every commit. With
/// several rows, concurrent writers rarely wait for each other.
/// </summary>
public sealed class ChangeCount
{
    /// <summary>The connection's ID modulo the number of rows.</summary>
    public int Slot { get; init; }

    public long Changes { get; init; }
}

/// <summary>
/// Maintains the version of the products in a database. Every transaction that changes products increments it, so that a reader can check
/// whether a cache is current without reading the products (docs/contribute/decisions.md#caches-are-invalidated-by-a-version).
/// </summary>
public static class ChangeCounter
{
    internal const string VersionStatement = "SELECT CAST(COALESCE(SUM(changes), 0) AS SIGNED) AS Value FROM product_changes";

    /// <summary>The row after those of the connections.</summary>
    private const int MigrationSlot = 32;

    /// <summary>Longer than a transaction takes, and than the clocks of two servers differ.</summary>
    public static TimeSpan MaxDelay { get; } = TimeSpan.FromMinutes(2);

    /// <summary>Counts a change. Call it in the transaction that makes the change.</summary>
    public static Task CountChangeAsync(this DbContext db, CancellationToken cancellationToken) =>
        db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO product_changes (slot, changes) VALUES (CONNECTION_ID() % 32, 1)
            ON DUPLICATE KEY UPDATE changes = changes + 1
            """,
            cancellationToken
        );

    /// <summary>
    /// Makes the caches read their data again in the background. The step is random, because after a restore an old entity tag could
    /// refer to different data. It is small enough for the caches to stay in use meanwhile.
    /// </summary>
    public static Task RenewCachesAsync(this DbContext db, CancellationToken cancellationToken) =>
        db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO product_changes (slot, changes) VALUES ({MigrationSlot}, {Random.Shared.Next(1_000_000, 2_000_000)})
            ON DUPLICATE KEY UPDATE changes = changes + VALUES(changes)
            """,
            cancellationToken
        );

    /// <summary>Returns a number that differs after each counted change.</summary>
    public static async Task<long> ReadTotalVersionAsync(this DbContext db, CancellationToken cancellationToken) =>
        (await db.ReadVersionAsync(cancellationToken)).Total;

    /// <summary>Returns the SQL condition that the data has this version. It is false on a read-only server, which can be outdated.</summary>
    /// <param name="version">An SQL expression, such as a placeholder.</param>
    public static string HasVersion(string version) => $"({VersionStatement}) = {version} AND NOT {DatabaseSession.IsReadOnly}";

    internal static async Task<DataVersion> ReadVersionAsync(this DbContext db, CancellationToken cancellationToken)
    {
        var rows = await db.ReadRowsAsync(
            "SELECT IFNULL(SUM(IF(slot = {0}, 0, changes)), 0), IFNULL(SUM(IF(slot = {0}, changes, 0)), 0) FROM product_changes",
            [MigrationSlot],
            reader => new DataVersion(reader.GetInt64(0), reader.GetInt64(1)),
            cancellationToken
        );
        return rows[0];
    }
}
