using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Application.Products;

/// <summary>What reverting a product to an earlier version changes.</summary>
/// <param name="Target">The values of that version, with the current name of its category.</param>
public sealed record RevertPlan(Product Product, ProductRevision Entry, ProductContent Target)
{
    public IReadOnlyList<ProductValue> Fields { get; init; } = [.. ProductValue.FindChanged(Product.Content, Target)];

    public bool SellsAgain => Fields.Contains(ProductValue.State) && Product.SoldOut && !Target.Display.SoldOut;

    /// <summary>Null unless the chosen attributes don't fit beside the others that a product has.</summary>
    public AttributeFault? FindExcess(Product current) =>
        AttributeRules.Check(ProductValue.CreatePatch(Fields, Target)(current.Content).Details.Attributes);

    /// <summary>Whether the revert does more than the user can expect from the entry in the history.</summary>
    public bool NeedsReview =>
        Fields.Count > 1
        || (OfferNote ?? SaleNote) is not null
        || (RenameNote is not null && Fields.Any(value => value.Field is CategoryField));

    /// <summary>Null unless the category of the version was renamed.</summary>
    public string? RenameNote =>
        Entry.Category == Target.Details.Category
            ? null
            : T("The category “{0}” is now called “{1}”.", Entry.Category, Target.Details.Category);

    /// <summary>Null unless the revert offers a sold or reserved product again.</summary>
    public string? OfferNote =>
        (Product.Content.Display.GetAvailability(), Target.Display.GetAvailability()) switch
        {
            _ when !Fields.Contains(ProductValue.State) => null,
            _ when SellsAgain => T("If you revert this field, the product is for sale again."),
            (Availability.Reserved, Availability.Available) => T("If you revert this field, the reservation ends."),
            _ => null,
        };

    /// <summary>Null unless the revert starts or ends a sale.</summary>
    public string? SaleNote =>
        (Product.Content.Details.GetPricing().IsReduced, Target.Details.GetPricing().IsReduced) switch
        {
            _ when !Fields.Contains(ProductValue.Prices) => null,
            (false, true) => T("If you revert this field, a sale starts."),
            (true, false) => T("If you revert this field, the sale ends."),
            _ => null,
        };

    /// <summary>Returns null if the product has no such version.</summary>
    public static async Task<RevertPlan?> ReadAsync(AdminDbContext db, Product product, long version, CancellationToken cancellationToken)
    {
        var entry = await db
            .ProductHistory.AsNoTracking()
            .SingleOrDefaultAsync(entry => entry.ProductId == product.Id && entry.Version == version, cancellationToken);
        if (entry is null)
            return null;

        await db.CompleteDetailsAsync([entry], cancellationToken);
        return new RevertPlan(product, entry, await new RenameTrail(db).FollowAsync(entry.Content, entry.ChangedAt, cancellationToken));
    }
}
