using ProductPlatform.Catalogue;

namespace Main.Data.Browsing;

/// <summary>The number of visible products and their categories. Reading it takes a time that grows with the catalogue.</summary>
public sealed class CatalogueSummary
{
    private const int MaxLargest = 12;

    private readonly Dictionary<string, Category> _byKey;

    private CatalogueSummary(int total, bool hasPrices, bool hasFeatured, List<Category> categories)
    {
        Total = total;
        HasPrices = hasPrices;
        HasFeatured = hasFeatured;
        Categories = categories;
        Largest = [.. categories.Intersect(categories.OrderByDescending(category => category.Products).Take(MaxLargest))];
        _byKey = categories.ToDictionary(category => Category.GetKey(category.Name));
    }

    public int Total { get; }

    public bool HasPrices { get; }

    public bool HasFeatured { get; }

    public bool HasSoldOut { get; private init; }

    /// <summary>All categories, sorted by name.</summary>
    public IReadOnlyList<Category> Categories { get; }

    /// <summary>The few categories with the most products, sorted by name.</summary>
    public IReadOnlyList<Category> Largest { get; }

    /// <summary>Returns the category to which a name leads. The database finds similar names, and categories that are newer than the summary.</summary>
    public async ValueTask<Category> FindAsync(MainDbContext db, string name, CancellationToken cancellationToken) =>
        _byKey.GetValueOrDefault(Category.GetKey(name))
        ?? await ByCategory(db).FindSimilarCategoryAsync(name, Categories, cancellationToken);

    public static async Task<CatalogueSummary> ReadAsync(MainDbContext db)
    {
        var categories = await ByCategory(db).ReadCategoriesAsync(CancellationToken.None);
        var withoutCategory = await ByCategory(db).CountAsync(product => product.Category == null);
        var hasPrices = await db
            .Products.FromSql($"SELECT * FROM product FORCE INDEX (ix_product_price)")
            .AnyAsync(product => product.DeletedAt == null && product.Price != null);
        var hasFeatured = await db
            .Products.FromSql($"SELECT * FROM product FORCE INDEX (ix_product_featured)")
            .AnyAsync(product => product.DeletedAt == null && product.Featured != null);
        var soldOut = db.Products.FromSql(
            $"SELECT * FROM product FORCE INDEX (ix_product_sold_out) WHERE deleted_at IS NULL AND sold_out = 1"
        );
        return new CatalogueSummary(withoutCategory + categories.Sum(category => category.Products), hasPrices, hasFeatured, categories)
        {
            HasSoldOut = await soldOut.AnyAsync(),
        };
    }

    /// <summary>Returns the visible products, for queries by category.</summary>
    public static IQueryable<Product> ByCategory(MainDbContext db) =>
        db.Products.FromSql($"SELECT * FROM product FORCE INDEX (ix_product_category)").Where(product => product.DeletedAt == null);
}
