using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Planning;

namespace Admin.Api.Dashboard.Products.Importing;

/// <summary>The preview's choice of a column.</summary>
/// <param name="Columns">The chosen ones. The form names combined columns by the first of them.</param>
/// <param name="IsDecisive">Whether a wrong choice changes prices or the availability, or overwrites other products.</param>
internal sealed record ColumnSelect(string Name, string Label, IReadOnlyList<int> Columns, bool IsDecisive)
{
    private static readonly ProductField[] DecisiveFields =
    [
        ProductField.Id,
        ProductField.Price,
        ProductField.FormerPrice,
        ProductField.SoldOut,
    ];

    /// <summary>Whether the choice is always visible, beside the result for one row.</summary>
    internal bool IsGuess => IsDecisive && Columns.Count > 0;

    internal static List<ColumnSelect> List(ImportPlan plan)
    {
        var map = plan.Table.Map;
        List<ColumnSelect> selects = [];
        foreach (var field in ProductField.All)
        {
            var columns = plan.FindColumn(field) is null ? [] : map.GetColumns(field);
            selects.Add(new ColumnSelect(ImportForm.GetName(field), field.ImportLabel, columns, DecisiveFields.Contains(field)));
            if (field != ProductField.Price)
                continue;

            int[] discounts = [.. map.Prices.Discounts.Select(reading => reading.Column)];
            selects.Add(new ColumnSelect(ImportForm.SalePriceName, T("Sale price"), map.Prices.Sale is { } sale ? [sale] : [], true));
            selects.Add(new ColumnSelect(ImportForm.DiscountName, T("Discount"), discounts, true));
        }

        return selects;
    }

    /// <summary>A guess has no value, so that it stays one when the user changes another choice.</summary>
    internal static IEnumerable<(string Value, string Label, bool IsSelected)> ListMeanings(ColumnReading reading)
    {
        if (reading.Meaning is null)
            yield return ("", T("As the cells say"), true);

        foreach (var option in reading.Options)
        {
            var isSelected = option == reading.Meaning;
            var label =
                option == ColumnMeaning.Unused && reading.Options.Contains(ColumnMeaning.Percent)
                    ? T("Don’t subtract it")
                    : option.GetLabel();
            yield return (isSelected && !reading.IsChosen ? "" : ImportForm.GetValue(option), label, isSelected);
        }
    }

    internal string Describe(TableLocation table) => string.Join(" + ", Columns.Select(table.GetHeading));
}
