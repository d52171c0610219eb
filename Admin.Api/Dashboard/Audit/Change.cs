using Admin.Importing.Fields;
using Admin.Languages;

namespace Admin.Api.Dashboard.Audit;

/// <summary>The number of products in a bulk change that were, for example, deleted.</summary>
internal sealed record ProductCount(RevisionKind Kind, int Count);

/// <summary>A row of the list: an entry of the audit log, a change of one product, or a bulk change of products.</summary>
internal sealed record Change(DateTime At, string Actor)
{
    /// <summary>The entry of the audit log. For changes of products, it's the entry of their import, or null.</summary>
    internal AuditEntry? Entry { get; init; }
    internal IReadOnlyList<ProductCount> Products { get; init; } = [];

    /// <summary>The number of changed products, including those that the search doesn't find.</summary>
    internal int Total { get; init; }

    /// <summary>The first product of the change; null if it concerns none.</summary>
    internal ChangedRevision? Example { get; init; }

    /// <summary>The change, if it concerns exactly one product.</summary>
    internal ChangedRevision? Product => ProductCount == 1 ? Example : null;

    internal bool IsBatch => Products.Count > 0 && Product is null;

    /// <summary>Whether an import is known to have changed nothing but prices.</summary>
    internal bool ChangesOnlyPrices { get; init; }

    internal int ProductCount => Products.Sum(count => count.Count);

    /// <summary>The ID of the product, if the entry is about the date or the price of its sale.</summary>
    internal int? CorrectedSale =>
        Entry is { Kind: AuditKind.SettingsChanged } && Entry.Subject.Split(' ') is ["product", var id] ? Numbers.ParsePositive(id) : null;

    internal string Action =>
        Product is { } product ? ChangeKind.From(product.Revision.Kind).Label
        : CorrectedSale is not null ? T("Sale corrected")
        : IsBatch ? ChangeKind.DescribeMany([.. Products.Select(count => count.Kind)])
        : ChangeKind.From(Entry!.Kind).Label;

    internal string? BadgeClass =>
        Products switch
        {
            [] => ChangeKind.From(Entry!.Kind).BadgeClass,
            [var only] => ChangeKind.From(only.Kind).BadgeClass,
            _ => null,
        };

    internal string Subject =>
        Product is { } product ? product.Revision.Title
        : !IsBatch ? EntryText.TranslateSubject(Entry!)
        : Total > ProductCount ? T("{0} of {1} products", Numbers.Format(ProductCount), Numbers.Format(Total))
        : T("{0} products", Numbers.Format(ProductCount));

    internal string Details =>
        Products.Count == 0 ? EntryText.TranslateDetails(Entry!)
        : Entry is null ? ProductDetails
        : ChangesOnlyPrices ? T("Import: {0} prices changed", Numbers.Format(ProductCount))
        : ProductDetails.Length == 0 ? T("by import")
        : T("{0} by import", ProductDetails);

    private string ProductDetails =>
        !IsBatch ? string.Join("; ", Differences())
        : Differences().FirstOrDefault() is { } example
            ? T("{0}, for example {1}", string.Join(", ", Products.Select(ChangeKind.Describe)), example)
        : string.Join(", ", Products.Select(ChangeKind.Describe));

    private IEnumerable<string> Differences()
    {
        if (Example is not { Revision: { Kind: RevisionKind.Updated } now, Previous: { } before })
            yield break;

        foreach (var value in ProductValue.FindChanged(before.Content, now.Content))
        {
            yield return value.Field switch
            {
                ImageField when IsBatch => T("a new picture"),
                GalleryField => T("other pictures"),
                _ => T("{0}: {1} → {2}", value.Label, value.Format(before.Content), value.Format(now.Content)),
            };
        }

        if (before.Hidden != now.Hidden)
            yield return now.Hidden ? T("Hidden in the shop") : T("Visible in the shop");
    }
}

/// <param name="Before">The UTC time before which the next page starts; null on the last page.</param>
/// <param name="SearchedTo">The UTC time at which the search stopped early; null if the page is full or the list ends.</param>
internal sealed record ChangePage(IReadOnlyList<Change> Changes, DateTime? Before, DateTime? SearchedTo);
