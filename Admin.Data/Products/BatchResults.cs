using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>The number of deleted products and the time that their histories record.</summary>
public sealed record Deletion(int Count, DateTime At);

/// <param name="At">The time that the histories of the changed products record.</param>
public sealed record BatchChange(int Changed, DateTime At);

/// <summary>A product that returns with the new name of its category, or without a SKU that another product has now.</summary>
public sealed record RestoreDifference(int Id, ProductContent Deleted, ProductContent Restored)
{
    public bool HasNewCategory => Deleted.Details.Category != Restored.Details.Category;

    public string? LostSku => Restored.Details.Sku is null ? Deleted.Details.Sku : null;
}

public sealed record Restoration(IReadOnlyList<Product> Products, IReadOnlyList<RestoreDifference> Differences);

/// <summary>What an undo has done.</summary>
public sealed class Reversion
{
    private readonly List<string> _skusInUse = [];

    /// <summary>The number of products of which at least one field has its previous value again.</summary>
    public int Changed { get; private set; }

    /// <summary>The number of <see cref="Changed"/> products that keep a later value in another field of the change.</summary>
    public int Partial { get; private set; }

    /// <summary>The number of deleted products that the change had added.</summary>
    public int Deleted { get; private set; }

    /// <summary>The number of added products that stay because the user isn't allowed to delete products.</summary>
    public int Forbidden { get; private set; }

    /// <summary>The number of products that stay as they are because they have changed since, or have no earlier version.</summary>
    public int Skipped { get; private set; }

    /// <summary>The previous SKUs that other products have now.</summary>
    public IReadOnlyList<string> SkusInUse => _skusInUse;

    /// <summary>The number of products for which <see cref="UndoStep.IsIncomplete"/> is true.</summary>
    public int Incomplete { get; private set; }

    public UndoStep? FirstIncomplete { get; private set; }

    internal void Add(UndoStep step, bool mayDelete)
    {
        if (step.Action == UndoAction.Restore)
            Changed++;
        else if (step.Action == UndoAction.Delete && mayDelete)
            Deleted++;
        else if (step.Action == UndoAction.Delete)
            Forbidden++;

        if (step is { IsOvertaken: true, Action: UndoAction.Restore })
            Partial++;
        else if (step.IsOvertaken)
            Skipped++;

        if (step.SkuInUse is { } sku)
            _skusInUse.Add(sku);
        if (!step.IsIncomplete)
            return;

        Incomplete++;
        FirstIncomplete ??= step;
    }
}
