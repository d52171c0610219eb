using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;
using Admin.Languages;

namespace Admin.Importing.Planning;

/// <summary>All filled rows of a sheet except its header, before they are compared with the catalogue.</summary>
/// <param name="Columns">The columns that have a heading or a value.</param>
/// <param name="Products">In the order in which new ones are added.</param>
/// <param name="OtherLines">The variants and the rows that don't belong to the table.</param>
/// <param name="Warnings">What the user should check about whole columns.</param>
public sealed record ProductTable(
    ColumnMap Map,
    ImportSettings Settings,
    IReadOnlyList<int> Columns,
    IReadOnlyList<ProductRow> Products,
    IReadOnlyList<ImportLine> OtherLines,
    IReadOnlyList<string> Warnings
)
{
    public const int MaxProducts = 20_000;

    /// <summary>What the user must decide about whole columns.</summary>
    public IReadOnlyList<Question> Questions { get; private init; } = [];

    public TableLocation Location => Map.Table;

    public bool HasTitles => Map.Find(ProductField.Title) is not null;

    /// <summary>Reads a sheet. Without a column of titles, SKUs or IDs, the table has only its columns.</summary>
    /// <exception cref="SpreadsheetException">The sheet is empty, damaged or above a limit.</exception>
    public static ProductTable Read(Sheet? sheet, ImportSettings settings, TableChoices choices)
    {
        var location = sheet is null ? null : TableLocation.Find(sheet, choices.HeaderRow);
        if (location is not { FirstRows.Count: > 1 })
            throw new SpreadsheetException(T("There is nothing to import: the first line names the columns, the others are products."));

        var format = (choices.Format ?? FormatKinds.Detect(location, settings)).Create(location, settings);
        var map = new ColumnMap(location, format, choices);
        var columns = location.Samples.Append(location.Header).SelectMany(row => row.Cells).Select(cell => cell.Column).ToHashSet();
        var classifier = new RowClassifier(map);
        var variants = new Variants(map);
        var warnings = new ColumnWarnings(map, settings.Currency);
        var priceQuestions = new PriceQuestions(map);
        var stockQuestions = new StockQuestions(map);
        List<ProductRow> products = [];
        List<ImportLine> others = [];
        foreach (var row in map.HasKeys ? location.Sheet.Rows.Where(row => row.Number != location.Header.Number) : [])
        {
            var line = classifier.Classify(row);
            if (line?.Outcome != RowOutcome.Skipped)
            {
                warnings.Check(row);
                priceQuestions.Check(row);
                stockQuestions.Check(row);
            }

            if (line is not null)
            {
                if (line.Outcome == RowOutcome.Variant)
                    variants.Add(row, products.LastOrDefault());
                others.Add(line);
                continue;
            }

            if (products.Count == MaxProducts)
                throw new SpreadsheetException(T("There are more than {0} products. Import them in parts.", Numbers.Format(MaxProducts)));

            columns.UnionWith(row.Cells.Select(cell => cell.Column));
            products.Add(new ProductRow(row, map));
        }

        variants.Complete(products);

        // An export begins with the newest product. Another shop must add it last to get the same order.
        if (format.Kind == FormatKind.Export && settings.HasPreview)
            products = [.. products.OrderBy(row => row.Id ?? int.MaxValue)];

        return new ProductTable(map, settings, [.. columns.Order()], products, others, warnings.ToList())
        {
            Questions = [.. priceQuestions.All, .. stockQuestions.All],
        };
    }
}
