using System.Text.Json;
using ProductPlatform.Database.Transactions;

namespace Main.Data.Likes;

/// <summary>Reads the likes of visitors. Concurrent requests share a query, which starts after each of them has arrived.</summary>
public sealed class HeartReader(IServiceScopeFactory scopes, TimeProvider time)
{
    private const int MaxBatchSize = 64;

    private readonly GroupCommit<Guid, List<int>> _queries = new(
        (visitors, token) => QueryAsync(scopes, visitors, token),
        MaxBatchSize,
        time
    );

    /// <summary>Returns the products that a visitor likes, the latest like first. They include hidden and deleted ones.</summary>
    public Task<List<int>> ReadAsync(Guid visitor, CancellationToken cancellationToken) => _queries.SubmitAsync(visitor, cancellationToken);

    private static async Task<IReadOnlyList<List<int>>> QueryAsync(
        IServiceScopeFactory scopes,
        IReadOnlyList<Guid> visitors,
        CancellationToken cancellationToken
    )
    {
        await using var scope = scopes.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<MainDbContext>();
        var likes = await db.OnOneConnectionAsync(
            token =>
                db.ReadRowsAsync(
                    """
                    SELECT visitor.place, liked.id, liked.product_id
                    FROM JSON_TABLE({0}, '$[*]' COLUMNS (place FOR ORDINALITY, id CHAR(36) CHARACTER SET ascii PATH '$')) AS visitor
                    STRAIGHT_JOIN product_user AS liked FORCE INDEX (ux_product_user_visitor_product) ON liked.visitor_id = visitor.id
                    """,
                    [JsonSerializer.Serialize(visitors)],
                    reader => (Index: reader.GetInt32(0) - 1, Id: reader.GetInt64(1), Product: reader.GetInt32(2)),
                    token
                ),
            cancellationToken
        );
        var products = likes.OrderByDescending(like => like.Id).ToLookup(like => like.Index, like => like.Product);
        return [.. visitors.Select((_, index) => products[index].ToList())];
    }
}
