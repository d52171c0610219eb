using Admin.Importing.Planning;
using ProductPlatform.Catalogue;

namespace Admin.Application.Spreadsheets;

/// <summary>Reads from the history what products were like when they were exported.</summary>
internal static class ExportedStates
{
    /// <summary>Returns the products that have changed since, unless their history has expired.</summary>
    internal static async Task<Dictionary<int, ProductSnapshot>> ReadExportedAsync(
        this AdminDbContext db,
        ProductTable table,
        KnownProducts known,
        CancellationToken cancellationToken
    )
    {
        Dictionary<int, long> versions = [];
        foreach (var row in table.Products)
        {
            if (known.FindExportedVersion(row) is { } version && known.FindById(row.Id) is { } product && version < product.Version)
                versions.TryAdd(product.Id, version);
        }

        Dictionary<int, ProductSnapshot> exported = [];
        foreach (var products in versions.Keys.Chunk(KnownProductsReader.ValuesPerQuery))
        {
            var entries = await db
                .ProductHistory.Where(entry => products.Contains(entry.ProductId))
                .Select(entry => new
                {
                    entry.Id,
                    entry.ProductId,
                    entry.Version,
                })
                .ToListAsync(cancellationToken);
            // A version that only repeats an event has no entry.
            var ids = entries
                .Where(entry => entry.Version <= versions[entry.ProductId])
                .GroupBy(entry => entry.ProductId, (_, earlier) => earlier.MaxBy(entry => entry.Version)!.Id)
                .ToList();
            foreach (
                var entry in await db.ProductHistory.AsNoTracking().Where(entry => ids.Contains(entry.Id)).ToListAsync(cancellationToken)
            )
                exported[entry.ProductId] = new ProductSnapshot(entry.ProductId, entry.Content, entry.Hidden, entry.Likes);
        }

        return exported;
    }
}
