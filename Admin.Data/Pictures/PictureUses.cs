namespace Admin.Data.Pictures;

/// <summary>Finds what shows an uploaded picture.</summary>
public static class PictureUses
{
    /// <summary>Reads all products with uploaded pictures. Their history doesn't count.</summary>
    /// <returns>For each of these pictures that is in use, its first product, or the words for the other places.</returns>
    public static async Task<Dictionary<string, string>> FindAsync(
        AdminDbContext db,
        IReadOnlySet<string> names,
        CancellationToken cancellationToken
    )
    {
        Dictionary<string, string> uses = [];
        var products = await db
            .Products.Where(product => product.Image.Contains(PictureLock.PathPrefix) || product.GalleryJson != null)
            .OrderBy(product => product.Id)
            .Select(product => new
            {
                product.Id,
                product.Title,
                product.Image,
                product.GalleryJson,
            })
            .ToListAsync(cancellationToken);
        foreach (var product in products)
            Add(ShopPictures.FindNames([product.Image, product.GalleryJson]), $"product {product.Id} ({product.Title})");

        var shop = await StoredShop.ReadAsync(db, cancellationToken);
        Add(shop.Identity.GetPictureNames(), "the settings of the shop");
        var pages = db.Database.SqlQuery<string?>($"SELECT text AS Value FROM text_pages");
        Add(ShopPictures.FindNames(await pages.ToListAsync(cancellationToken)), "a text page");
        return uses;

        void Add(IEnumerable<string> shown, string place)
        {
            foreach (var name in shown.Where(names.Contains))
                uses.TryAdd(name, place);
        }
    }
}
