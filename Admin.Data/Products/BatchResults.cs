namespace Admin.Data.Products;

/// <summary>The number of deleted products and the time that their histories record.</summary>
public sealed record Deletion(int Count, DateTime At);

/// <param name="Skipped">The number of products that have changed or were deleted since the caller read them.</param>
/// <param name="At">The time that the histories of the changed products record.</param>
public sealed record BatchChange(int Changed, int Skipped, DateTime At);

/// <param name="Changed">The number of products that have their previous content again.</param>
/// <param name="Deleted">The number of deleted products that had been added by the import.</param>
/// <param name="SkusInUse">The previous SKUs that other products have now. Their products stay as they are, and don't count as skipped.</param>
public sealed record Reversion(int Changed, int Deleted, int Skipped, IReadOnlyList<string> SkusInUse);

/// <param name="SkusInUse">The SKUs that other products have now. Their products are restored without a SKU.</param>
public sealed record Restoration(IReadOnlyList<Product> Products, IReadOnlyList<string> SkusInUse);
