using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>The new values of a product, and the version that the caller has read.</summary>
/// <param name="IsHidden">Whether the shop hides the product; null to keep the visibility.</param>
public sealed record ProductEdit(int Id, long Version, ProductContent Content, bool? IsHidden = null)
{
    public static ProductEdit From(Product product) => new(product.Id, product.Version, product.Content, product.IsHidden);
}
