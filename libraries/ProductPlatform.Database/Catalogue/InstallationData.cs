using ProductPlatform.Catalogue;

namespace ProductPlatform.Database.Catalogue;

/// <summary>
/// Defines a new installation: it has only what <c>migrate</c> writes, and its first administrator. This uses SQL instead of the model,
/// because the database can be Admin's or Main's, of any version, or empty.
/// </summary>
public static class InstallationData
{
    /// <summary>The rows that show use, and how many of them a new installation has.</summary>
    private static readonly (string Table, string Condition, int Initial)[] Rows =
    [
        ("product", "TRUE", 0),
        ("product_history", "TRUE", 0),
        ("pictures", "TRUE", 0),
        ("api_tokens", "TRUE", 0),
        ("text_pages", "slug IS NOT NULL", 0),
        ("deleted_pages", "TRUE", 0),
        ("webhooks", "TRUE", 0),
        ("users", "TRUE", 1),
        ("groups", "TRUE", 3),
    ];

    /// <summary>Whether the database has more than that of a new installation.</summary>
    public static async Task<bool> ExistsAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        var tables = (await QueryAsync(connection, "SHOW TABLES", cancellationToken)).SelectMany(row => row.Values).ToList();
        foreach (var (table, condition, initial) in Rows.Where(rows => tables.Contains(rows.Table)))
        {
            if (await QueryAsync(connection, $"SELECT 1 FROM `{table}` WHERE {condition} LIMIT {initial}, 1", cancellationToken) is [_])
                return true;
        }

        // The row with version 0 is only a lock.
        return tables.Contains("shop")
            && await QueryAsync(connection, "SELECT * FROM shop WHERE version > 0", cancellationToken) is [var shop]
            && !IsInitial(shop);
    }

    /// <summary>Compares the content, because <c>resync</c> also increases the versions. A new shop counts visits.</summary>
    private static bool IsInitial(Dictionary<string, object> shop) =>
        shop.GetValueOrDefault("counts_visits") is true
        && StoredShopModel.Serialize(StoredShopModel.Parse((string)shop["identity"])) == StoredShopModel.Serialize(ShopIdentity.Default)
        && shop.ExceptBy(["id", "version", "renames_version", "identity", "counts_visits"], column => column.Key)
            .All(column => column.Value is DBNull or false or "[]");

    private static async Task<List<Dictionary<string, object>>> QueryAsync(
        DbConnection connection,
        string sql,
        CancellationToken cancellationToken
    )
    {
        await using var command = connection.CreateCommand();
        command.CommandText = sql;
        await using var reader = await command.ExecuteReaderAsync(cancellationToken);
        List<Dictionary<string, object>> rows = [];
        while (await reader.ReadAsync(cancellationToken))
            rows.Add(Enumerable.Range(0, reader.FieldCount).ToDictionary(reader.GetName, reader.GetValue));
        return rows;
    }
}
