using ProductPlatform.Catalogue;

namespace Admin.Application.Products;

/// <summary>Changes the product with this SKU, or creates it.</summary>
/// <param name="Patch">Gets <see cref="ProductContent.Blank"/> for a new product.</param>
/// <param name="IsHidden">Null to keep the visibility.</param>
public sealed record ProductUpsert(string Sku, ProductPatch Patch, bool? IsHidden);

public enum UpsertEffect
{
    Created,
    Updated,
    Unchanged,
}

/// <param name="Id">Null for a new product that isn't saved.</param>
public sealed record UpsertResult(int? Id, UpsertEffect Effect);

/// <param name="Index">The position of the upsert.</param>
/// <param name="Field">The name of the field in JSON.</param>
public sealed record UpsertError(int Index, string Field, string Message);

/// <param name="Results">One for each upsert, in their order.</param>
/// <param name="Errors">With an error, nothing is saved.</param>
public sealed record UpsertOutcome(IReadOnlyList<UpsertResult> Results, IReadOnlyList<UpsertError> Errors);

/// <summary>Compares upserts of different SKUs with the catalogue, and turns them into the rows of an import.</summary>
internal sealed class UpsertPlan
{
    private readonly List<UpsertError> _errors = [];

    /// <param name="known">The products that have the SKUs, by their keys.</param>
    internal UpsertPlan(IReadOnlyList<ProductUpsert> upserts, IReadOnlyDictionary<string, ProductSnapshot> known)
    {
        foreach (var (index, upsert) in upserts.Index())
        {
            var row = known.GetValueOrDefault(SkuKeys.From(upsert.Sku)) is { } product ? PlanChange(upsert, product) : PlanNew(upsert);
            Rows.Add(row);
            if (row is { Id: null, Content.Title.Length: 0 })
                _errors.Add(new UpsertError(index, "title", "No product has this SKU. To create one, send a title."));
            if (AttributeRules.Check(row.Content.Details.Attributes) is { } fault)
                _errors.Add(new UpsertError(index, "attributes", AttributeRules.Describe(fault)));
        }
    }

    internal List<ImportedProduct> Rows { get; } = [];

    internal bool SavesAnything => _errors.Count == 0 && Rows.Exists(row => !row.KeepsProduct);

    /// <param name="addedIds">The IDs of the new products, in their order; empty if nothing is saved.</param>
    internal UpsertOutcome ToOutcome(IReadOnlyList<int> addedIds)
    {
        var added = new Queue<int>(addedIds);
        return new UpsertOutcome(Rows.ConvertAll(ToResult), _errors);

        UpsertResult ToResult(ImportedProduct row) =>
            row.Id is null
                ? new UpsertResult(added.TryDequeue(out var id) ? id : null, UpsertEffect.Created)
                : new UpsertResult(row.Id, row.KeepsProduct ? UpsertEffect.Unchanged : UpsertEffect.Updated);
    }

    private static ImportedProduct PlanNew(ProductUpsert upsert) =>
        new(Id: null, upsert.Patch(ProductContent.Blank), InitialLikes: 0) { IsHidden = upsert.IsHidden };

    private static ImportedProduct PlanChange(ProductUpsert upsert, ProductSnapshot product)
    {
        var row = new ImportedProduct(product.Id, upsert.Patch(product.Content), InitialLikes: 0)
        {
            Patch = upsert.Patch,
            IsHidden = upsert.IsHidden,
        };
        return row with { KeepsProduct = !row.Changes(product), Condition = HasPlannedEffect };

        // Others can change the product between the plan and its lock. The patch keeps their values in other fields.
        bool HasPlannedEffect(ProductSnapshot locked) =>
            locked.Content.Details.Sku == product.Content.Details.Sku
            && row.Changes(locked)
            && AttributeRules.Check(row.ApplyTo(locked.Content).Details.Attributes) is null;
    }
}
