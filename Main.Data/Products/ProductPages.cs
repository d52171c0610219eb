namespace Main.Data.Products;

public static class ProductPages
{
    /// <summary>
    /// Returns the products with an ID greater than <paramref name="id"/>, sorted by ID, without deleted ones. The query forces the primary
    /// key, because MariaDB would choose the index on deleted_at and read it from the beginning.
    /// </summary>
    public static IQueryable<Product> ProductsAfter(this MainDbContext db, int id) =>
        db
            .Products.FromSql($"SELECT * FROM product FORCE INDEX (PRIMARY)")
            .AsNoTracking()
            .Where(product => product.DeletedAt == null && product.Id > id)
            .OrderBy(product => product.Id);

    /// <summary>Returns the products up to an ID, the newest first, without deleted ones.</summary>
    public static IQueryable<Product> ProductsDownFrom(this MainDbContext db, int id) =>
        db
            .Products.FromSql($"SELECT * FROM product FORCE INDEX (PRIMARY)")
            .AsNoTracking()
            .Where(product => product.DeletedAt == null && product.Id <= id)
            .OrderByDescending(product => product.Id);

    /// <summary>Reads only the columns by which products are searched, filtered and sorted, apart from the description.</summary>
    public static IQueryable<Product> WithoutTexts(this IQueryable<Product> products) =>
        products.Select(product => new Product
        {
            Id = product.Id,
            Title = product.Title,
            Sku = product.Sku,
            Likes = product.Likes,
            Price = product.Price,
            Featured = product.Featured,
            SoldOut = product.SoldOut,
            Reserved = product.Reserved,
            Category = product.Category,
            AttributesJson = product.AttributesJson,
            ChangedAt = product.ChangedAt,
            PublishedAt = product.PublishedAt,
        });
}
