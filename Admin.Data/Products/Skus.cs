using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>Another product has the SKU. Nothing of the transaction was saved.</summary>
public sealed class SkuInUseException(Exception cause) : Exception("Another product has this SKU. Choose another one.", cause);

/// <summary>Keeps SKUs unique without regard to case.</summary>
public static class Skus
{
    internal const string Index = "ux_product_sku_key";

    public static IQueryable<Product> WithSkus(this IQueryable<Product> products, params IEnumerable<string> skus)
    {
        var keys = skus.Select(SkuKeys.From).ToList();
        return products.Where(product => keys.Contains(product.SkuKey!));
    }

    /// <summary>Returns the IDs of the products that have these SKUs, by their keys.</summary>
    internal static Task<Dictionary<string, int>> FindOwnersAsync(
        AdminDbContext db,
        IEnumerable<ProductColumns> products,
        CancellationToken cancellationToken
    ) =>
        db
            .Products.WithSkus(products.Select(product => product.Sku).OfType<string>())
            .Select(product => new { product.SkuKey, product.Id })
            .ToDictionaryAsync(product => product.SkuKey!, product => product.Id, cancellationToken);

    /// <summary>Runs a transaction that can give SKUs to products.</summary>
    /// <exception cref="SkuInUseException">The unique index has refused one of them.</exception>
    internal static async Task<T> InProductTransactionAsync<T>(
        this AdminDbContext db,
        Func<CancellationToken, Task<T>> operation,
        CancellationToken cancellationToken,
        TransactionOptions? options = null,
        Predicate<T>? commitsIf = null
    )
    {
        try
        {
            return await db.InTransactionAsync(operation, cancellationToken, options, commitsIf);
        }
        catch (Exception exception) when (DatabaseFailure.IsDuplicate(exception, Index))
        {
            db.ChangeTracker.Clear();
            throw new SkuInUseException(exception);
        }
    }
}
