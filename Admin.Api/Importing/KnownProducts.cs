using Admin.Api.Fields;
using Admin.Data.Pictures;
using ProductPlatform.Catalogue;

namespace Admin.Api.Importing;

/// <summary>The part of the catalogue that a table can refer to.</summary>
/// <param name="Photos">The addresses of uploaded photos by their file names.</param>
internal sealed record KnownProducts(IReadOnlyList<Product> Products, IReadOnlyDictionary<string, string> Photos)
{
    private readonly Dictionary<string, Product> _bySku = Products
        .Where(product => product.Sku is not null)
        .DistinctBy(product => Skus.GetKey(product.Sku!))
        .ToDictionary(product => Skus.GetKey(product.Sku!));

    internal Product? FindBySku(string sku) =>
        GetStoredForms(sku).Select(form => _bySku.GetValueOrDefault(Skus.GetKey(form))).FirstOrDefault(product => product is not null);

    /// <summary>Returns the texts as which a cell can be stored. The routes of the Python services don't change line breaks.</summary>
    internal static IEnumerable<string> GetStoredForms(string text) =>
        TextRule.Clean(text) is { } cleaned ? new[] { text, cleaned }.Distinct() : [];
}

internal sealed class KnownProductsReader(AdminDbContext db, StoredPictures pictures, PictureUploads uploads)
{
    /// <summary>MariaDB turns a list of 1,000 values into a subquery, which can't always use an index.</summary>
    private const int ValuesPerQuery = 500;

    internal async Task<KnownProducts> ReadAsync(ProductTable table, CancellationToken cancellationToken)
    {
        var rows = table.Products.Select(product => product.Row).ToList();
        var all = db.Products.AsNoTracking();
        List<Product> found = [];
        foreach (var ids in rows.Select(row => ProductMatcher.ReadId(table.Map, row)).OfType<int>().Distinct().Chunk(ValuesPerQuery))
            found.AddRange(await all.Where(product => ids.Contains(product.Id)).ToListAsync(cancellationToken));

        var skus = table.Products.SelectMany(product => new[] { table.Map.Read(product.Row, ProductField.Sku), product.OtherSku });
        foreach (var chunk in skus.SelectMany(KnownProducts.GetStoredForms).Distinct().Chunk(ValuesPerQuery))
            found.AddRange(await all.WithSkus(chunk).ToListAsync(cancellationToken));

        // A code point has up to two characters.
        var titles = rows.Select(row => table.Map.Read(row, ProductField.Title)).Where(title => title.Length <= 2 * Product.MaxTextLength);
        foreach (var chunk in titles.SelectMany(KnownProducts.GetStoredForms).Distinct().Chunk(ValuesPerQuery))
            found.AddRange(await all.Where(product => chunk.Contains(product.Title)).ToListAsync(cancellationToken));

        var fileNames = rows.Select(row => table.Map.Read(row, ProductField.Image))
            .SelectMany(text => new[] { text, ImageField.GetFirst(text) })
            .Where(text => text.Length > 0 && ImageField.FindWarning(text) is not null);
        var photos = await pictures.FindByFileNamesAsync(fileNames.Distinct(), cancellationToken);
        return new KnownProducts(
            [.. found.DistinctBy(product => product.Id).OrderBy(product => product.Id)],
            photos.ToDictionary(photo => photo.Key, photo => uploads.GetAddress(photo.Value))
        );
    }
}
