using ProductPlatform.Database.Searching;
using ProductPlatform.Search;

namespace Admin.Data.Products;

/// <summary>Searches a text of the existing products, including hidden ones.</summary>
public abstract class ExistingProductIndex(CacheSource<AdminDbContext> source, bool hasDetails) : TitleIndex<AdminDbContext>(source)
{
    protected override IQueryable<TitleRow> After(AdminDbContext db, int id) =>
        Texts(db)
            .Where(product => product.Id > id)
            .OrderBy(product => product.Id)
            .Select(product => new TitleRow(product.Id, product.Text));

    protected override IQueryable<TitleRow> ChangedSince(AdminDbContext db, DateTime since)
    {
        var texts = Texts(db);
        return db
            .ProductHistory.Where(entry => entry.ChangedAt >= since)
            .Select(entry => entry.ProductId)
            .Distinct()
            .Select(id => new TitleRow(id, texts.Where(product => product.Id == id).Select(product => product.Text).FirstOrDefault()));
    }

    private IQueryable<ProductText> Texts(AdminDbContext db) =>
        hasDetails
            ? db.Products.Select(product => new ProductText
            {
                Id = product.Id,
                Text = product.Title + " " + product.Sku + " " + product.Category,
            })
            : db.Products.Select(product => new ProductText { Id = product.Id, Text = product.Title });

    // EF Core can't filter or sort by the arguments of a constructor.
    private sealed class ProductText
    {
        public required int Id { get; init; }

        public required string Text { get; init; }
    }
}

/// <summary>Searches by title, SKU and category.</summary>
public sealed class ProductTitles(CacheSource<AdminDbContext> source) : ExistingProductIndex(source, hasDetails: true);

/// <summary>Searches by title only, for the routes that don't show details. It uses no memory before its first search.</summary>
public sealed class TitlesWithoutDetails(CacheSource<AdminDbContext> source) : ExistingProductIndex(source, hasDetails: false);

/// <summary>Searches the products whose history ends with their deletion.</summary>
public sealed class DeletedTitles(CacheSource<AdminDbContext> source) : TitleIndex<AdminDbContext>(source)
{
    protected override IQueryable<TitleRow> After(AdminDbContext db, int id) =>
        LastEntries(db)
            .Where(entry => entry.ProductId > id && entry.Kind == RevisionKind.Deleted)
            .OrderBy(entry => entry.ProductId)
            .Select(entry => new TitleRow(entry.ProductId, entry.Title + " " + entry.Sku + " " + entry.Category));

    protected override IQueryable<TitleRow> ChangedSince(AdminDbContext db, DateTime since) =>
        LastEntries(db)
            .Where(entry => entry.ChangedAt >= since)
            .Select(entry => new TitleRow(
                entry.ProductId,
                entry.Kind == RevisionKind.Deleted ? entry.Title + " " + entry.Sku + " " + entry.Category : null
            ));

    private static IQueryable<ProductRevision> LastEntries(AdminDbContext db) =>
        db.ProductHistory.Where(entry =>
            !db.ProductHistory.Any(later => later.ProductId == entry.ProductId && later.Version > entry.Version)
        );
}
