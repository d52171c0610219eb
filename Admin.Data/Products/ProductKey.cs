using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>Identifies a product by its ID or by its SKU.</summary>
public sealed class ProductKey
{
    private ProductKey() { }

    internal int? Id { get; private init; }

    private string? SkuKey { get; init; }

    public static implicit operator ProductKey(int id) => new() { Id = id };

    public static ProductKey FromSku(string sku) => new() { SkuKey = SkuKeys.From(sku) };

    public IQueryable<Product> Find(IQueryable<Product> products)
    {
        var skuKey = SkuKey;
        return Id is { } id ? products.Where(product => product.Id == id) : products.Where(product => product.SkuKey == skuKey);
    }

    internal bool Matches(Product product) => Id is { } id ? product.Id == id : product.SkuKey == SkuKey;
}
