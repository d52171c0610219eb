using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;
using Admin.Languages;

namespace Admin.Importing.Planning;

/// <summary>All filled rows of a sheet except its header, before they are compared with the catalogue.</summary>
/// <param name="Columns">The columns that have a heading or a value, from left to right.</param>
/// <param name="Products">In the order in which new ones are added.</param>
/// <param name="OtherLines">The variants and the rows that don't belong to the table.</param>
public sealed record ProductTable(
    Spreadsheet File,
    ImportChoices Choices,
    ColumnMap Map,
    IReadOnlyDictionary<int, ColumnValues> Columns,
    IReadOnlyList<ProductRow> Products,
    IReadOnlyList<ImportLine> OtherLines
)
{
    public const int MaxProducts = 20_000;

    /// <summary>What the user must decide about whole columns.</summary>
    public IReadOnlyList<Question> Questions { get; private init; } = [];

    /// <summary>The attributes that the user can accept at once. Unlike the other questions, it needs no answer.</summary>
    public Question? Offer { get; private init; }

    /// <summary>What the user should know about whole columns.</summary>
    public IReadOnlyList<string> Warnings { get; private init; } = [];

    public ImportSettings Settings => Map.Format.Settings;

    public TableLocation Location => Map.Table;

    public bool HasTitles => Map.Find(ProductField.Title) is not null;

    /// <summary>Returns the choices for the next file with the same headings, with what must be the same for them to apply.</summary>
    public ImportChoices ChooseForNextFile()
    {
        var choices = Choices.ForNextFile();
        foreach (var (column, values) in Columns.Where(column => Map.Uses.IsChosen(column.Key) && !Map.Uses.IsUsed(column.Key)))
        {
            var use = Map.Uses.GetUse(column);
            var words = ColumnQuestions.FindStateWords(values.Different).Append("").Where(word => use.Read(word) is null).ToList();
            choices = choices.With(Answer.Use(column, words.Aggregate(use, (all, word) => all.With(WordMeaning.Ignored, word))).Choices);
        }

        return File is TextFile text && Choices.Encoding is not null
            ? choices.With(ImportChoices.AccentsName, text.Decoded.FindAccents().ToString(CultureInfo.InvariantCulture))
            : choices;
    }

    /// <summary>Reads a sheet. Without a column of titles, SKUs or IDs, the table has only its columns.</summary>
    /// <exception cref="SpreadsheetException">The sheet is empty, damaged or above a limit.</exception>
    public static ProductTable Read(Spreadsheet file, ImportSettings settings, ImportChoices choices)
    {
        var sheet = file.Sheets.ElementAtOrDefault(choices.Sheet ?? TableLocation.FindSheet(file.Sheets));
        var location = sheet is null ? null : TableLocation.Find(sheet, choices.HeaderRow);
        if (location is null || location.FirstRows.Count <= (location.Header.Number == 0 ? 0 : 1))
            throw new SpreadsheetException(T("There is nothing to import: the first line names the columns, the others are products."));

        var format = (choices.Format ?? FormatKinds.Detect(location)).Create(location, settings);
        var map = new ColumnMap(location, format, choices);
        var values = new ColumnValues.Collector(location.Header);
        if (map.HasKeys)
            return ReadRows(file, choices, map, values);

        foreach (var row in location.Samples)
            values.Add(row, isProduct: true);
        return new ProductTable(file, choices, map, values.Complete(), Products: [], OtherLines: []);
    }

    private static ProductTable ReadRows(Spreadsheet file, ImportChoices choices, ColumnMap map, ColumnValues.Collector values)
    {
        var classifier = new RowClassifier(map);
        var variants = new Variants(map);
        var warnings = new TableWarnings(map);
        var priceQuestions = new PriceQuestions(map);
        var stockQuestions = new StockQuestions(map, choices);
        var furtherPrices = new FurtherPrices(map);
        var offer = new AttributeOffer(map);
        var cells = new SharedCells(map);
        List<ProductRow> products = [];
        List<ImportLine> others = [];
        foreach (var written in map.Table.Sheet.Rows.Where(row => row.Number != map.Table.Header.Number))
        {
            var line = classifier.Classify(written);
            if (line is not null)
                others.Add(line);
            if (line?.Outcome == RowOutcome.Skipped)
                continue;

            var row = map.Translate(written, isProduct: line is null);
            values.Add(written, isProduct: line is null);
            warnings.Check(row);
            priceQuestions.Check(row);
            stockQuestions.Check(row);
            furtherPrices.Check(row);
            if (line is not null)
            {
                variants.Add(row, products.LastOrDefault());
                continue;
            }

            if (products.Count == MaxProducts)
                throw new SpreadsheetException(T("There are more than {0} products. Import them in parts.", Numbers.Format(MaxProducts)));

            offer.Check(row);
            products.Add(new ProductRow(row with { Cells = cells.Keep(row) }, map) { Error = classifier.CheckValueCount(written) });
        }

        variants.Complete(products);

        // An export begins with the newest product. Another shop must add it last to get the same order.
        if (map.Format.Kind == FormatKind.Export)
            products = [.. products.OrderBy(row => row.Id ?? int.MaxValue)];

        var columns = values.Complete();
        Question?[] questions =
        [
            .. priceQuestions.All,
            stockQuestions.Find(),
            .. new ColumnQuestions(map, columns) { FurtherPrices = furtherPrices }.Ask(),
        ];
        return new ProductTable(file, choices, map, columns, products, others)
        {
            Questions = [.. questions.OfType<Question>()],
            Offer = offer.Find(),
            Warnings = [.. warnings.All],
        };
    }
}
