using Admin.Api.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Revisions;

/// <summary>What reverting a product to an earlier version changes.</summary>
/// <param name="Target">The values of that version, with the current name of its category.</param>
internal sealed record RevertPlan(Product Product, ProductRevision Entry, ProductContent Target)
{
    internal IReadOnlyList<ContentField> Fields { get; } = [.. ContentField.FindChanged(Product.Content, Target)];

    internal bool SellsAgain => Product.SoldOut && !Target.Display.SoldOut;

    /// <summary>Whether the revert does more than the user can expect from the entry in the history.</summary>
    internal bool NeedsReview => Fields.Count > 1 || (RenameNote is not null && Fields.Contains(ProductField.Category));

    /// <summary>Null unless the category of the version was renamed.</summary>
    internal string? RenameNote =>
        Entry.Category == Target.Details.Category
            ? null
            : T("The category “{0}” is now called “{1}”.", Entry.Category, Target.Details.Category);

    /// <summary>A sold product goes on sale again only if the user chooses that.</summary>
    internal Check CreateCheck(ContentField field)
    {
        var isSale = SellsAgain && field == ProductField.SoldOut;
        return new Check("field", field.Label, Checked: !isSale || Fields.Count == 1)
        {
            Id = "id_field_" + field.Name,
            Value = field.Name,
            Help = isSale ? T("This product is sold out. If you revert this field, it is for sale again.") : null,
        };
    }

    /// <summary>Returns null if the product has no such version.</summary>
    internal static async Task<RevertPlan?> ReadAsync(AdminDbContext db, Product product, long version, CancellationToken cancellationToken)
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
