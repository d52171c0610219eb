using ProductPlatform.Catalogue;
using ProductPlatform.Search;

namespace Admin.Data.Products;

/// <summary>Searches the descriptions and attributes of the existing products, with the shop's rule and limits. It uses no memory before its first search.</summary>
public sealed class ProductDescriptions(CacheSource<AdminDbContext> source) : LiveCache<AdminDbContext, DescriptionList>(source)
{
    private const int RowsPerQuery = 250;

    /// <summary>With more changes, reading the list again is faster.</summary>
    private const int MaxChanges = 2000;

    public async Task<IEnumerable<int>> FindAsync(TitleQuery query, CancellationToken cancellationToken) =>
        (await GetAsync(cancellationToken)).Find(query);

    protected override async Task<DescriptionList> LoadAsync(AdminDbContext db)
    {
        var list = DescriptionList.Empty;
        var newest = int.MaxValue;
        while (!list.IsFull)
        {
            var rows = await ReadAsync(
                db.Products.Where(product => product.Id <= newest).OrderByDescending(product => product.Id).Take(RowsPerQuery)
            );
            list = list.With(rows, gone: []);
            if (rows.Count < RowsPerQuery)
                break;

            newest = rows[^1].Id - 1;
        }

        return list;
    }

    protected override async Task<DescriptionList> ApplyChangesAsync(AdminDbContext db, DescriptionList old, DateTime? since)
    {
        if (since - ChangeCounter.MaxDelay is not { } start)
            return old;

        var changed = db.ProductHistory.Where(entry => entry.ChangedAt >= start).Select(entry => entry.ProductId).Distinct();
        var ids = await changed.OrderBy(id => id).Take(MaxChanges + 1).ToListAsync();
        return ids.Count <= MaxChanges ? await ReadAgainAsync(db, old, ids) : await LoadAsync(db);
    }

    private static async Task<DescriptionList> ReadAgainAsync(AdminDbContext db, DescriptionList list, IEnumerable<int> changed)
    {
        foreach (var ids in changed.Chunk(RowsPerQuery))
        {
            var rows = await ReadAsync(db.Products.Where(product => ids.Contains(product.Id)));
            list = list.With(rows, gone: ids.Except(rows.Select(row => row.Id)));
        }

        return list;
    }

    private static async Task<List<DescriptionRow>> ReadAsync(IQueryable<Product> products)
    {
        var rows = await products
            .Select(product => new
            {
                product.Id,
                Title = product.Title + " " + product.Sku + " " + product.Category,
                product.Description,
                product.AttributesJson,
            })
            .ToListAsync();
        return rows.ConvertAll(row => new DescriptionRow(
            row.Id,
            row.Title,
            ProductAttributes.FromStored(row.AttributesJson).AddValuesTo(row.Description)
        ));
    }
}
