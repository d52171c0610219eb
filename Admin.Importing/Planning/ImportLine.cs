using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Planning;

public enum RowOutcome
{
    Added,
    Changed,
    Unchanged,

    /// <summary>A variant or a further picture of the product in another row.</summary>
    Variant,

    /// <summary>Left out on purpose. There is nothing to correct.</summary>
    Skipped,

    /// <summary>It would add or change a product, but the user has left it out.</summary>
    Omitted,

    /// <summary>Left out because of errors.</summary>
    Wrong,
}

/// <summary>What an import does with one filled row.</summary>
/// <param name="After">The product to add or to change. It's incomplete for rows that aren't imported.</param>
public sealed record ImportLine(int Number, RowOutcome Outcome, ImportedProduct After)
{
    /// <summary>The current product; null for a new one.</summary>
    public ProductSnapshot? Before { get; init; }

    /// <summary>Why the outcome is <see cref="RowOutcome.Skipped"/>.</summary>
    public string? Reason { get; init; }

    public IReadOnlyList<string> Errors { get; init; } = [];

    /// <summary>What the user should check. The row is imported anyway.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The first warning about a value that is left out or guessed. It stops an import without a preview.</summary>
    public string? Doubt { get; init; }

    /// <summary>Whether the user can leave out the row, or has done so.</summary>
    public bool HasChanges => Outcome is RowOutcome.Added or RowOutcome.Changed or RowOutcome.Omitted;

    public bool IsWrong => Outcome == RowOutcome.Wrong;

    public bool IsImported => Outcome is RowOutcome.Added or RowOutcome.Changed or RowOutcome.Unchanged;

    public bool BecomesVisible => IsImported && Before is { IsHidden: true } && After.IsHidden == false;

    public bool BecomesHidden => IsImported && Before is { IsHidden: false } && After.IsHidden == true;

    /// <summary>What an outdated file would take back without the user's intent.</summary>
    public IEnumerable<string> FindReversals()
    {
        if (!IsImported || Before?.Content is not { } before)
            yield break;

        if (After.Content.Display.GetAvailability() < before.Display.GetAvailability())
            yield return T("Offered again");
        if (before.Details.GetPricing().IsReduced is var wasReduced && wasReduced != After.Content.Details.GetPricing().IsReduced)
            yield return wasReduced ? T("Sale ends") : T("Sale starts");
    }

    public string Action =>
        Outcome switch
        {
            RowOutcome.Added => T("Add"),
            RowOutcome.Changed => T("Change #{0}", After.Id),
            RowOutcome.Unchanged => T("#{0} unchanged", After.Id),
            _ => T("Skip"),
        };

    public static ImportLine WithoutProduct(int number, RowOutcome outcome, string text) =>
        new(number, outcome, new ImportedProduct(null, new ProductContent(Excerpt.From(text), ""), 0));
}
