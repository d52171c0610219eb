using Admin.Data.Products;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Fixtures.Products;

internal static class ProductStoreExtensions
{
    /// <summary>Creates a product with the store's own context, in the transaction that <see cref="ProductCreator"/> uses.</summary>
    internal static async Task<Product> CreateAsync(
        this ProductStore store,
        ProductContent content,
        ulong initialLikes,
        string actor,
        CancellationToken cancellationToken,
        bool isHidden = false
    ) => (await store.CreateAsync([new ProductCreation(content, initialLikes, actor, isHidden)], cancellationToken))[0];
}
