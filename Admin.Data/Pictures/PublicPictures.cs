using ProductPlatform.Database.Pictures;

namespace Admin.Data.Pictures;

/// <summary>Decides which uploaded pictures anybody can read. The others are kept only for the history and for undoing.</summary>
public sealed class PublicPictures(AdminDbContext db, ProductPictures products, TimeProvider time)
{
    /// <summary>Whether a product, a setting or a text page has the picture, or it is new and nothing has had it yet.</summary>
    public async Task<bool> ContainsAsync(string name, CancellationToken cancellationToken)
    {
        if (await products.ContainsAsync(name, cancellationToken))
            return true;

        var picture = await db.Pictures.AsNoTracking().SingleOrDefaultAsync(row => row.Name == name, cancellationToken);
        if (picture is null)
            return false;

        var path = PictureLock.PathPrefix + name;
        return picture.PublicUntil > time.GetUtcNow().UtcDateTime
            || (await StoredShop.ReadAsync(db, cancellationToken)).Identity.GetPictureNames().Contains(name)
            || await db.Set<StoredPage>().AnyAsync(page => page.Text!.Contains(path), cancellationToken)
            // A product can have got the new picture between the first two reads.
            || await products.ContainsAsync(name, cancellationToken);
    }
}

/// <summary>The pictures of the existing products, including hidden ones. Clients with a token show these by their addresses.</summary>
public sealed class ProductPictures(CacheSource<AdminDbContext> source) : PictureIndex<AdminDbContext>(source)
{
    protected override IQueryable<PictureRow> After(AdminDbContext db, int id) =>
        Select(db.Products.Where(product => product.Id > id).OrderBy(product => product.Id));

    protected override IQueryable<PictureRow> Find(AdminDbContext db, IReadOnlyList<int> ids) =>
        Select(db.Products.Where(product => ids.Contains(product.Id)));

    protected override IQueryable<int> ChangedSince(AdminDbContext db, DateTime since) =>
        db.ProductHistory.Where(entry => entry.ChangedAt >= since).Select(entry => entry.ProductId).Distinct();

    private static IQueryable<PictureRow> Select(IQueryable<Product> products) =>
        products.Select(product => new PictureRow(product.Id, product.Image, product.GalleryJson));
}
