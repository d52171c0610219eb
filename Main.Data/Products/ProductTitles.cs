using ProductPlatform.Database.Changes;
using ProductPlatform.Database.Searching;

namespace Main.Data.Products;

/// <summary>Searches the products in the shop by title, SKU and category.</summary>
public sealed class ProductTitles(VersionReader<MainDbContext> versions, TimeProvider time) : TitleIndex<MainDbContext>(versions, time)
{
    protected override IQueryable<TitleRow> After(MainDbContext db, int id) =>
        db.ProductsAfter(id).Select(product => new TitleRow(product.Id, product.Title + " " + product.Sku + " " + product.Category));

    protected override IQueryable<TitleRow> ChangedSince(MainDbContext db, DateTime since) =>
        db
            .Products.Where(product => product.ChangedAt >= since)
            .Select(product => new TitleRow(
                product.Id,
                product.DeletedAt == null ? product.Title + " " + product.Sku + " " + product.Category : null
            ));
}
