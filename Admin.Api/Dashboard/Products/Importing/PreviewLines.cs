using Admin.Api.Importing;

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
        ];

    private static bool NeedsAttention(ImportLine line) =>
        line.Warnings.Count > 0 || line.BecomesVisible || line.BecomesHidden || line.FindReversals().Any();
}
