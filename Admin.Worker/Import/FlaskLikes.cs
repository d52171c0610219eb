using Dapper;
using MySqlConnector;
using ProductPlatform.Database.Transactions;

namespace Admin.Worker.Import;

/// <summary>The likes of the Flask service.</summary>
/// <param name="Counts">The counts by product. The source table can contain a like twice, so each user is counted once.</param>
/// <param name="HighestId">The highest product ID in Flask's tables.</param>
internal sealed record FlaskLikes(IReadOnlyDictionary<int, ulong> Counts, int HighestId)
{
    internal static async Task<FlaskLikes> ReadAsync(string connectionString, CancellationToken cancellationToken)
    {
        await using var connection = new MySqlConnection(connectionString);
        await connection.OpenWithDefaultsAsync(cancellationToken);
        var likes = await connection.QueryAsync<(int Product, ulong Likes)>(
            new CommandDefinition(
                """
                SELECT product_id, CAST(COUNT(DISTINCT user_id) AS UNSIGNED) FROM product_user
                WHERE product_id IS NOT NULL AND user_id IS NOT NULL GROUP BY product_id
                """,
                cancellationToken: cancellationToken
            )
        );
        var counts = likes.ToDictionary(row => row.Product, row => row.Likes);
        var highest = await connection.ExecuteScalarAsync<int>(
            new CommandDefinition("SELECT COALESCE(MAX(id), 0) FROM product", cancellationToken: cancellationToken)
        );
        return new FlaskLikes(counts, Math.Max(highest, counts.Keys.DefaultIfEmpty().Max()));
    }
}
