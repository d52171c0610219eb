using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>
/// Returns the content with the fields that a client has supplied. It runs while the product is locked, so a client never erases or
/// overwrites a field that it doesn't know.
/// </summary>
public delegate ProductContent ProductPatch(ProductContent current);

public sealed record ProductUpdate(ProductPatch Patch, string Actor)
{
    /// <summary>Whether the shop hides the product; null keeps the visibility.</summary>
    public bool? IsHidden { get; init; }

    /// <summary>Whether an update that changes no value makes no version, history entry and event.</summary>
    public bool SkipsUnchanged { get; init; }
}

public enum ProductChangeOutcome
{
    Done,
    NotFound,

    /// <summary>The product doesn't meet the caller's condition, for example because it has changed since the caller read it.</summary>
    Stale,
}

/// <summary>The outcome of a change and the current product; null if it doesn't exist.</summary>
public sealed record ProductChange(ProductChangeOutcome Outcome, Product? Product);
