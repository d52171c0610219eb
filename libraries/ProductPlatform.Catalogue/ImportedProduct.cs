namespace ProductPlatform.Catalogue;

/// <summary>A row of an import: a new product if it has no ID; otherwise a change of an existing product.</summary>
public sealed record ImportedProduct(int? Id, ProductContent Content, ulong InitialLikes)
{
    /// <summary>Whether the shop hides the product. Null keeps the visibility; new products are then visible.</summary>
    public bool? IsHidden { get; init; }

    /// <summary>Changes the supplied fields of an existing product. Without it, <see cref="Content"/> replaces all fields.</summary>
    public ProductPatch? Patch { get; init; }

    /// <summary>What the locked product must still be like. Otherwise, the whole import saves nothing.</summary>
    public Func<ProductSnapshot, bool>? Condition { get; init; }

    /// <summary>Whether the row changes nothing. The import then leaves the product alone, even if it has changed since.</summary>
    public bool KeepsProduct { get; init; }

    /// <summary>The name by which another program knows the product; null to keep the stored one.</summary>
    public string? Handle { get; init; }

    /// <summary>The ID for a new product in a shop that has never had one; null to get the next ID.</summary>
    public int? NewId { get; init; }

    /// <summary>Only a new product gets them.</summary>
    public PrivateValues Private { get; init; } = PrivateValues.None;

    public bool Changes(ProductSnapshot product) =>
        ApplyTo(product.Content) != product.Content || (IsHidden ?? product.IsHidden) != product.IsHidden;

    public ProductContent ApplyTo(ProductContent current) => Patch?.Invoke(current) ?? Content;
}
