using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

public sealed record ProductUpdate(ProductPatch Patch, string Actor)
{
    /// <summary>Whether the shop hides the product; null keeps the visibility.</summary>
    public bool? IsHidden { get; init; }

    /// <summary>Whether an update that changes no value makes no version, history entry and event.</summary>
    public bool SkipsUnchanged { get; init; }

    /// <summary>The deal of an earlier version, which returns if the availability changes.</summary>
    public Deal? EarlierDeal { get; init; }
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
