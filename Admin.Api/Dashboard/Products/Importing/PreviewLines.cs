using Admin.Importing.Planning;

namespace Admin.Api.Dashboard.Products.Importing;

/// <summary>Selects the rows of the preview's table. Each kind has its own limit, so that many changes can't hide an error.</summary>
internal static class PreviewLines
{
    internal const int MaxOfEachKind = 200;

    private static readonly RowOutcome[] Order = [RowOutcome.Changed, RowOutcome.Wrong, RowOutcome.Added, RowOutcome.Unchanged];

    internal static List<ImportLine> Select(ImportPlan plan) =>
        [
            .. Order.SelectMany(outcome =>
                plan.Lines.Where(line => line.Outcome == outcome).OrderByDescending(NeedsAttention).Take(MaxOfEachKind)
            ),
            // The form must keep each of them.
            .. plan.Lines.Where(line => line.Outcome == RowOutcome.Omitted),
        ];

    /// <summary>Returns the row that shows most of what the choices decide: a reduced one, or else one with a price.</summary>
    internal static ImportLine? FindExample(ImportPlan plan) =>
        plan
            .Lines.Where(line => line.IsImported)
            .MaxBy(line => (line.After.Content.Details.GetPricing().IsReduced, line.After.Content.Details.Price is not null));

    private static bool NeedsAttention(ImportLine line) =>
        line.Warnings.Count > 0 || line.BecomesVisible || line.BecomesHidden || line.FindReversals().Any();
}
