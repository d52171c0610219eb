using ProductPlatform.Database.Searching;

namespace Admin.Data.Products;

/// <summary>Searches the existing products, including hidden ones.</summary>
public sealed class ProductTitles(VersionReader<AdminDbContext> versions, TimeProvider time) : TitleIndex<AdminDbContext>(versions, time)
{
    protected override IQueryable<TitleRow> All(AdminDbContext db) =>
        db.Products.OrderBy(product => product.Id).Select(product => new TitleRow(product.Id, product.Title));

    protected override IQueryable<TitleRow> ChangedSince(AdminDbContext db, DateTime since) =>
        db
            .ProductHistory.Where(entry => entry.ChangedAt >= since)
            .Select(entry => entry.ProductId)
            .Distinct()
            .Select(id => new TitleRow(
                id,
                db.Products.Where(product => product.Id == id).Select(product => product.Title).FirstOrDefault()
            ));
}

/// <summary>Searches the products whose history ends with their deletion.</summary>
public sealed class DeletedTitles(VersionReader<AdminDbContext> versions, TimeProvider time) : TitleIndex<AdminDbContext>(versions, time)
{
    protected override IQueryable<TitleRow> All(AdminDbContext db) =>
        LastEntries(db)
            .Where(entry => entry.Kind == RevisionKind.Deleted)
            .OrderBy(entry => entry.ProductId)
            .Select(entry => new TitleRow(entry.ProductId, entry.Title));

    protected override IQueryable<TitleRow> ChangedSince(AdminDbContext db, DateTime since) =>
        LastEntries(db)
            .Where(entry => entry.ChangedAt >= since)
            .Select(entry => new TitleRow(entry.ProductId, entry.Kind == RevisionKind.Deleted ? entry.Title : null));

    private static IQueryable<ProductRevision> LastEntries(AdminDbContext db) =>
        db.ProductHistory.Where(entry =>
            !db.ProductHistory.Any(later => later.ProductId == entry.ProductId && later.Version > entry.Version)
        );
}
