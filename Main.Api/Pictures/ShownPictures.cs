using Main.Data.Browsing;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Database.Changes;
using ProductPlatform.Database.Pictures;

namespace Main.Api.Pictures;

/// <summary>The pictures of the visible products, the settings and the text pages.</summary>
internal sealed class ShownPictures(CacheSource<MainDbContext> source) : PictureIndex<MainDbContext>(source)
{
    protected override IQueryable<PictureRow> After(MainDbContext db, int id) => Select(db.ProductsAfter(id));

    protected override IQueryable<PictureRow> Find(MainDbContext db, IReadOnlyList<int> ids) => Select(db.VisibleProducts(ids));

    protected override IQueryable<int> ChangedSince(MainDbContext db, DateTime since) =>
        db.Products.Where(product => product.ChangedAt >= since).Select(product => product.Id);

    protected override async Task<List<string?>> ReadOtherTextsAsync(MainDbContext db)
    {
        var shop = await StoredShop.ReadAsync(db, CancellationToken.None);
        var pages = await db.Pages.Where(page => page.Text!.Contains(PictureName.Path)).Select(page => page.Text).ToListAsync();
        return [.. pages, .. shop.Identity.GetPictureNames().Select(name => $"{PictureName.Path}/{name}")];
    }

    private static IQueryable<PictureRow> Select(IQueryable<Product> products) =>
        products.Select(product => new PictureRow(product.Id, product.Image, product.GalleryJson));
}
