using System.Text.RegularExpressions;
using Admin.Application.Pictures;
using Admin.Application.Pictures.Downloads;
using Admin.Data.Pictures;
using Admin.Importing.Fields;
using Admin.Importing.Planning;
using Admin.Importing.Values;
using ProductPlatform.Catalogue;

namespace Admin.Application.Spreadsheets;

public sealed class KnownProductsReader(
    AdminDbContext db,
    StoredPictures pictures,
    PictureUploads uploads,
    DownloadOrders copies,
    UsedAttributes attributes
)
{
    /// <summary>MariaDB turns a list of 1,000 values into a subquery, which can't always use an index.</summary>
    internal const int ValuesPerQuery = 500;

    /// <summary>Enough to tell whether a damaged SKU has one original.</summary>
    private const int MaxOriginals = 2;

    public async Task<KnownProducts> ReadAsync(ProductTable table, CancellationToken cancellationToken)
    {
        var (map, rows) = (table.Map, table.Products);
        Dictionary<int, Product> found = [];

        var handles = rows.Where(row => row.Handle.Length > 0).Select(row => SkuKeys.From(row.Handle));
        await AddAsync(handles, keys =>
            db.ProductHandles.Where(handle => keys.Contains(handle.HandleKey)).Select(handle => handle.ProductId)
        );
        await AddAsync(rows.Select(row => row.Id).OfType<int>(), ids => GetIds(db.Products.Where(product => ids.Contains(product.Id))));

        var skus = rows.SelectMany(row => map.GetStoredForms(row.Cells, ProductField.Sku).Concat([row.Sku.Text ?? "", row.HandleAsSku]));
        await AddAsync(GetForms(skus), chunk => GetIds(db.Products.WithSkus(chunk)));

        var titles = rows.SelectMany(row => map.GetStoredForms(row.Cells, ProductField.Title));
        await AddAsync(GetForms(titles), chunk => GetIds(db.Products.Where(product => chunk.Contains(product.Title))));

        var unknown = rows.Select(row => row.WrittenSku)
            .Where(SkuCells.IsNumber)
            .Except(found.Values.Select(product => product.Sku ?? ""))
            .ToList();
        await AddAsync(await FindOriginalsAsync(unknown, cancellationToken), ids =>
            GetIds(db.Products.Where(product => ids.Contains(product.Id)))
        );

        var addresses = ListPictures(table);
        var known = new KnownProducts([.. found.Values.OrderBy(product => product.Id).Select(product => product.ToSnapshot())])
        {
            Photos = await ReadPhotosAsync(addresses, cancellationToken),
            MissingPhotos = await FindMissingPhotosAsync(addresses, cancellationToken),
            Handles = await ReadHandlesAsync(map.HandleColumn is null ? [] : found.Keys, cancellationToken),
            Categories = await ReadCategoriesAsync(table, cancellationToken),
            Attributes = map.Attributes.HasColumns ? await attributes.GetAsync(cancellationToken) : AttributeDirectory.Empty,
        };
        known.Earlier = await db.ReadExportedAsync(table, known, cancellationToken);
        return known;

        // Most rows find their product in several ways. It is read once.
        async Task AddAsync<T>(IEnumerable<T> values, Func<T[], IQueryable<int>> findIds)
        {
            foreach (var chunk in values.Distinct().Chunk(ValuesPerQuery))
            {
                var missing = (await findIds(chunk).ToListAsync(cancellationToken)).Where(id => !found.ContainsKey(id));
                foreach (var ids in missing.Chunk(ValuesPerQuery))
                {
                    foreach (
                        var product in await db.Products.AsNoTracking().Where(row => ids.Contains(row.Id)).ToListAsync(cancellationToken)
                    )
                    {
                        found[product.Id] = product;
                    }
                }
            }
        }
    }

    /// <summary>Returns the products that have these SKUs, by their keys.</summary>
    internal async Task<Dictionary<string, ProductSnapshot>> ReadBySkusAsync(IEnumerable<string> skus, CancellationToken cancellationToken)
    {
        List<Product> found = [];
        foreach (var chunk in skus.Chunk(ValuesPerQuery))
            found.AddRange(await db.Products.AsNoTracking().WithSkus(chunk).ToListAsync(cancellationToken));

        return found.ToDictionary(product => product.SkuKey!, product => product.ToSnapshot());
    }

    private static IQueryable<int> GetIds(IQueryable<Product> products) => products.Select(product => product.Id);

    // A code point has up to two characters.
    private static IEnumerable<string> GetForms(IEnumerable<string> texts) =>
        texts.Where(text => text.Length <= 2 * Product.MaxTextLength).SelectMany(KnownProducts.GetStoredForms);

    /// <summary>No index finds the SKUs that a spreadsheet can have damaged, so this reads all that begin with a digit.</summary>
    private async Task<IEnumerable<int>> FindOriginalsAsync(List<string> numbers, CancellationToken cancellationToken)
    {
        if (numbers.Count == 0)
            return [];

        var stored = await db
            .Products.Where(product => Regex.IsMatch(product.Sku!, "^[0-9]"))
            .OrderBy(product => product.Id)
            .Select(product => new { product.Id, product.Sku })
            .ToListAsync(cancellationToken);
        return SkuCells
            .FindOriginals(numbers, stored, product => product.Sku)
            .SelectMany(originals => originals.Take(MaxOriginals), (_, product) => product.Id);
    }

    private static List<string> ListPictures(ProductTable table) =>
        [
            .. table
                .Products.Select(row => table.Map.ReadText(row.Cells, ProductField.Image))
                .SelectMany(text => new[] { text, table.Map.Format.SplitPictures(text)[0].Trim() })
                .Concat(table.Products.SelectMany(row => PictureCells.GetFurther(table.Map, row)))
                .Where(text => text.Length is > 0 and <= 2 * Product.MaxTextLength)
                .Distinct(),
        ];

    private async Task<HashSet<string>> FindMissingPhotosAsync(List<string> addresses, CancellationToken cancellationToken)
    {
        var own = addresses.Where(address => PictureName.FromAddress(address) is not null && !copies.IsElsewhere(address));
        var byName = own.ToLookup(address => PictureName.FromAddress(address)!);
        HashSet<string> missing = [];
        foreach (var names in byName.Select(same => same.Key).Chunk(ValuesPerQuery))
        {
            var stored = db.Pictures.Select(picture => picture.Name).Where(name => names.Contains(name));
            missing.UnionWith(names.Except(await stored.ToListAsync(cancellationToken)).SelectMany(name => byName[name]));
        }

        return missing;
    }

    private async Task<Dictionary<string, string>> ReadPhotosAsync(List<string> addresses, CancellationToken cancellationToken)
    {
        // A web address finds the picture that was copied from it. A path of this shop needs no search.
        var photos = await pictures.FindByFileNamesAsync(addresses.Where(text => text[0] != '/'), cancellationToken);
        return photos.ToDictionary(photo => photo.Key, photo => uploads.GetAddress(photo.Value));
    }

    private async Task<Dictionary<int, string>> ReadHandlesAsync(IEnumerable<int> products, CancellationToken cancellationToken)
    {
        List<ProductHandle> handles = [];
        foreach (var ids in products.Chunk(ValuesPerQuery))
        {
            handles.AddRange(
                await db.ProductHandles.AsNoTracking().Where(handle => ids.Contains(handle.ProductId)).ToListAsync(cancellationToken)
            );
        }

        return handles.ToDictionary(handle => handle.ProductId, handle => handle.HandleKey);
    }

    private async Task<List<string>> ReadCategoriesAsync(ProductTable table, CancellationToken cancellationToken) =>
        table.Map.Find(ProductField.Category) is null
            ? []
            : (await db.Products.ReadCategoriesAsync(cancellationToken)).ConvertAll(category => category.Name);
}
