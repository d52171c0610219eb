using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

public enum UndoAction
{
    None,
    Restore,
    Delete,
}

/// <summary>What an undo does to one product. A field gets its previous value if it still has the value that the change wrote.</summary>
/// <param name="Product">The product as it is now; null if it is deleted.</param>
public sealed record UndoStep(ChangedRevision Change, Product? Product)
{
    private static readonly MemberSet Grouped = MemberSet.From(
        ProductMembers.Gallery,
        ProductMembers.Price,
        ProductMembers.FormerPrice,
        ProductMembers.SoldOut,
        ProductMembers.Reserved,
        ProductMembers.Attributes
    );

    /// <summary>The parts of a group return together. Otherwise, a picture that has changed places could be lost.</summary>
    private static readonly ProductPart[][] Groups =
    [
        [new((source, target) => target with { Title = source.Title })],
        [new((source, target) => target with { Image = source.Image }), new(ProductMembers.Gallery.Copy)],
        [ProductPart.Prices],
        [ProductPart.Availability],
        .. MemberSet.Known.Except(Grouped).Members.Select(member => new ProductPart[] { new(member.Copy) }),
    ];

    public UndoAction Action { get; private init; }

    /// <summary>Whether a part of the change stays because the product has changed since, or has no earlier version.</summary>
    public bool IsOvertaken { get; private init; }

    /// <summary>The previous SKU, if it can't return because another product has it.</summary>
    public string? SkuInUse { get; private init; }

    public bool IsIncomplete => IsOvertaken || SkuInUse is not null;

    /// <summary>The values that <see cref="UndoAction.Restore"/> writes.</summary>
    internal ProductContent Content { get; private init; } = ProductContent.Empty;

    internal bool IsHidden { get; private init; }

    /// <summary>An added product is deleted if it has the values with which it was added. Later likes don't count.</summary>
    /// <param name="added">Those values, with the current name of their category.</param>
    /// <param name="isNoted">Whether its private values were saved since.</param>
    internal static UndoStep ForAdded(ChangedRevision change, Product? product, ProductContent added, bool isNoted)
    {
        if (product is null)
            return new UndoStep(change, null);

        var isUnchanged =
            !isNoted
            && !Groups.SelectMany(group => group).Any(part => part.Differs(product.Content, added))
            && product.Content.Details.Attributes.Equals(added.Details.Attributes)
            && product.IsHidden == change.Revision.Hidden;
        return new UndoStep(change, product) { Action = isUnchanged ? UndoAction.Delete : UndoAction.None, IsOvertaken = !isUnchanged };
    }

    internal static UndoStep ForUnavailable(ChangedRevision change, Product? product) => new(change, product) { IsOvertaken = true };

    /// <param name="wanted">The previous values, with the current name of their category.</param>
    /// <param name="isSkuTaken">Whether another product has the previous SKU.</param>
    internal static UndoStep ForChanged(ChangedRevision change, Product product, ProductContent wanted, bool isSkuTaken)
    {
        var previous = change.Previous!;
        var written = change.Revision;
        var content = product.Content;
        var isOvertaken = false;
        var names = previous.Content.Details.Attributes.FindChangedNames(written.Content.Details.Attributes);
        foreach (var group in Groups.Concat(names.Select(name => new[] { ProductMembers.Attributes.GetPart(name) })))
        {
            var parts = Array.FindAll(group, part => part.Differs(previous.Content, written.Content));
            if (!Array.Exists(parts, part => part.Differs(product.Content, written.Content)))
                content = parts.Aggregate(content, (target, part) => part.Copy(wanted, target));
            else if (Array.Exists(parts, part => part.Differs(product.Content, wanted)))
                isOvertaken = true;
        }

        // The previous attributes may not fit beside those that were added since.
        if (AttributeRules.Check(content.Details.Attributes) is not null)
        {
            content = ProductMembers.Attributes.Copy(product.Content, content);
            isOvertaken = true;
        }

        var skuInUse = isSkuTaken && content.Details.Sku != product.Sku ? content.Details.Sku : null;
        if (skuInUse is not null)
            content = ProductMembers.Sku.Write(content, product.Sku);

        // The visibility has two values, so it has either the written or the previous one.
        var isHidden = previous.Hidden == written.Hidden ? product.IsHidden : previous.Hidden;
        return new UndoStep(change, product)
        {
            Action = content == product.Content && isHidden == product.IsHidden ? UndoAction.None : UndoAction.Restore,
            Content = content,
            IsHidden = isHidden,
            IsOvertaken = isOvertaken,
            SkuInUse = skuInUse,
        };
    }
}
