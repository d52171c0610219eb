using System.Text.Json.Serialization;

namespace Main.Data.Browsing;

/// <summary>The orders of the catalogue. In both orders by price, products without a price come last.</summary>
public enum Sorting
{
    Newest,
    MostLiked,
    LowestPrice,
    HighestPrice,

    /// <summary>The featured products by their place, then all others. Products with the same place are sorted like the others: the newest first.</summary>
    Featured,
}

/// <summary>The place of a product in every order. A list can continue after it, even if the product is deleted.</summary>
public sealed record ProductPosition(int Id, int Likes, decimal? Price)
{
    /// <summary>Only the order <see cref="Sorting.Featured"/> sets it, because earlier versions refuse a cursor with this member.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Featured { get; init; }
}

/// <summary>Divides an order into consecutive parts, each of which is one range of an index. The database then sorts only the featured products.</summary>
public static class ProductOrder
{
    internal const string FeaturedIndex = "ix_product_featured";
    internal const string SoldOutIndex = "ix_product_sold_out";

    /// <summary>Returns the value of the URL parameter <c>sort</c>.</summary>
    public static string ToKey(this Sorting sort) =>
        sort switch
        {
            Sorting.MostLiked => "likes",
            Sorting.LowestPrice => "price",
            Sorting.HighestPrice => "-price",
            Sorting.Featured => "featured",
            _ => "newest",
        };

    /// <returns>Null for an unknown key.</returns>
    public static Sorting? Parse(string? key) =>
        Enum.GetValues<Sorting>().Where(sort => sort.ToKey() == key).Cast<Sorting?>().FirstOrDefault();

    /// <summary>Sorts a short list of products.</summary>
    public static async Task<List<int>> SortAsync(MainDbContext db, List<int> ids, Sorting sort, CancellationToken cancellationToken)
    {
        var products = db.VisibleProducts(ids);
        List<int> sorted = [];
        foreach (var part in Divide(products, products, sort).TakeWhile(_ => sorted.Count < ids.Count))
            sorted.AddRange(await part.Select(product => product.Id).ToListAsync(cancellationToken));
        return [.. sorted.Distinct()];
    }

    /// <summary>Returns the parts of the whole order. The last one has all remaining products, the newest first.</summary>
    /// <param name="byPlace">The same products, read with <see cref="FeaturedIndex"/>.</param>
    internal static IQueryable<Product>[] Divide(IQueryable<Product> products, IQueryable<Product> byPlace, Sorting sort) =>
        sort switch
        {
            Sorting.Featured => [byPlace.Where(p => p.Featured != null).ByPlace(), products.NotFeatured()],
            Sorting.MostLiked => [products.Where(p => p.Likes > 0).MostLiked(), products.Where(p => p.Likes == 0).Newest()],
            Sorting.LowestPrice => [products.Where(p => p.Price != null).Cheapest(), products.Unpriced()],
            Sorting.HighestPrice => [products.Where(p => p.Price != null).MostExpensive(), products.Unpriced()],
            _ => [products.Newest()],
        };

    /// <summary>Returns the parts that follow a position: first the products with the same value, then the others.</summary>
    internal static IQueryable<Product>[] DivideAfter(
        IQueryable<Product> products,
        IQueryable<Product> byPlace,
        Sorting sort,
        ProductPosition last
    )
    {
        var older = products.Where(p => p.Id < last.Id);
        return sort switch
        {
            Sorting.Newest => [older.Newest()],
            Sorting.MostLiked => [older.Where(p => p.Likes == last.Likes).Newest(), products.Where(p => p.Likes < last.Likes).MostLiked()],
            Sorting.Featured when last.Featured is null => [older.NotFeatured()],
            Sorting.Featured =>
            [
                byPlace.Where(p => p.Featured == last.Featured && p.Id < last.Id).Newest(),
                byPlace.Where(p => p.Featured > last.Featured).ByPlace(),
                products.NotFeatured(),
            ],
            _ when last.Price is null => [older.Unpriced()],
            Sorting.LowestPrice =>
            [
                products.Where(p => p.Price == last.Price && p.Id > last.Id).OrderBy(p => p.Id),
                products.Where(p => p.Price > last.Price).Cheapest(),
                products.Unpriced(),
            ],
            _ =>
            [
                older.Where(p => p.Price == last.Price).Newest(),
                products.Where(p => p.Price < last.Price).MostExpensive(),
                products.Unpriced(),
            ],
        };
    }

    internal static string GetIndex(Sorting sort, bool hasCategory) =>
        sort switch
        {
            Sorting.Newest => hasCategory ? "ix_product_category" : "ix_product_deleted_at",
            Sorting.Featured => hasCategory ? "ix_product_category" : FeaturedIndex,
            Sorting.MostLiked => hasCategory ? "ix_product_category_likes" : "ix_product_likes",
            _ => hasCategory ? "ix_product_category_price" : "ix_product_price",
        };

    private static IQueryable<Product> Newest(this IQueryable<Product> products) => products.OrderByDescending(p => p.Id);

    private static IQueryable<Product> ByPlace(this IQueryable<Product> products) =>
        products.OrderBy(p => p.Featured).ThenByDescending(p => p.Id);

    private static IQueryable<Product> NotFeatured(this IQueryable<Product> products) => products.Where(p => p.Featured == null).Newest();

    private static IQueryable<Product> MostLiked(this IQueryable<Product> products) =>
        products.OrderByDescending(p => p.Likes).ThenByDescending(p => p.Id);

    private static IQueryable<Product> Cheapest(this IQueryable<Product> products) => products.OrderBy(p => p.Price).ThenBy(p => p.Id);

    private static IQueryable<Product> MostExpensive(this IQueryable<Product> products) =>
        products.OrderByDescending(p => p.Price).ThenByDescending(p => p.Id);

    private static IQueryable<Product> Unpriced(this IQueryable<Product> products) => products.Where(p => p.Price == null).Newest();
}
