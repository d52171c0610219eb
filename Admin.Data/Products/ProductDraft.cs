using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>A row of an import: a new product if it has no ID; otherwise a change of an existing product.</summary>
public sealed record ProductDraft(int? Id, ProductContent Content, ulong InitialLikes)
{
    /// <summary>Whether the shop hides the product. Null keeps the visibility; new products are then visible.</summary>
    public bool? IsHidden { get; init; }

    /// <summary>Changes the supplied fields of an existing product. Without it, <see cref="Content"/> replaces all fields.</summary>
    public ProductPatch? Patch { get; init; }

    /// <summary>What the locked product must still be like. Otherwise, the whole import saves nothing.</summary>
    public Func<Product, bool>? Condition { get; init; }

    /// <summary>Whether the row changes nothing. The import then leaves the product alone, even if it has changed since.</summary>
    public bool KeepsProduct { get; init; }

    /// <summary>The name by which another program knows the product; null to keep the stored one.</summary>
    public string? Handle { get; init; }

    public bool Changes(Product product) =>
        ApplyTo(product.Content) != product.Content || (IsHidden ?? product.IsHidden) != product.IsHidden;

    internal ProductContent ApplyTo(ProductContent current) => Patch?.Invoke(current) ?? Content;
}

/// <summary>The new values of a product, and the version that the caller has read.</summary>
/// <param name="IsHidden">Whether the shop hides the product; null to keep the visibility.</param>
public sealed record ProductEdit(int Id, long Version, ProductContent Content, bool? IsHidden = null)
{
    public static ProductEdit From(Product product) => new(product.Id, product.Version, product.Content, product.IsHidden);
}
