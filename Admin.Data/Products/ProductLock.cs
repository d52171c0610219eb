using System.Text.Json;

namespace Admin.Data.Products;

/// <summary>
/// Locks products in the order of their IDs, as all code does, so that transactions can't deadlock. The list of IDs drives each statement.
/// With <c>IN</c>, a server scans a small table, and waits for the rows of other transactions.
/// </summary>
internal static class ProductLock
{
    private const string Listed = """
        (SELECT id FROM JSON_TABLE({0}, '$[*]' COLUMNS (id INT PATH '$')) AS listed) AS wanted
        STRAIGHT_JOIN product FORCE INDEX (PRIMARY) ON product.id = wanted.id
        """;

    /// <summary>Returns the products by ascending ID. The context doesn't track them.</summary>
    internal static async Task<List<Product>> LockProductsAsync(
        this AdminDbContext db,
        IEnumerable<int> ids,
        CancellationToken cancellationToken
    )
    {
        // ORDER BY would copy all descriptions into a temporary table.
        var locked = db.Products.FromSqlRaw($"SELECT product.* FROM {Listed} FOR UPDATE", Serialize(ids)).AsNoTracking();
        return [.. (await locked.ToListAsync(cancellationToken)).OrderBy(product => product.Id)];
    }

    internal static Task DeleteLockedProductsAsync(this AdminDbContext db, IEnumerable<int> ids, CancellationToken cancellationToken) =>
        db.Database.ExecuteSqlRawAsync($"DELETE product FROM {Listed}", [Serialize(ids)], cancellationToken);

    private static string Serialize(IEnumerable<int> ids) => JsonSerializer.Serialize(ids.Distinct().Order());
}
