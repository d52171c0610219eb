using ProductPlatform.Database.Searching;

namespace Main.Data.Browsing;

public static class ProductDescriptions
{
    private const int RowsPerQuery = 500;

    /// <summary>Reads the descriptions of the newest products in the shop, until the list is full.</summary>
    public static Task<DescriptionList> ReadAsync(MainDbContext db) => DescriptionList.ReadAsync(ReadRowsAsync(db));

    private static async IAsyncEnumerable<DescriptionRow> ReadRowsAsync(MainDbContext db)
    {
        var newest = int.MaxValue;
        while (true)
        {
            var rows = await db
                .Products.FromSql($"SELECT * FROM product FORCE INDEX (ix_product_deleted_at)")
                .Where(product => product.DeletedAt == null && product.Id <= newest)
                .OrderByDescending(product => product.Id)
                .Take(RowsPerQuery)
                .Select(product => new DescriptionRow(
                    product.Id,
                    product.Title + " " + product.Sku + " " + product.Category,
                    product.Description
                ))
                .ToListAsync();
            foreach (var row in rows)
                yield return row;
            if (rows.Count < RowsPerQuery)
                yield break;

            newest = rows[^1].Id - 1;
        }
    }
}
