using Admin.Importing.Columns;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;

namespace Admin.Importing.Planning;

/// <summary>Asks what a column of the stock means, and which of two columns decides if they disagree.</summary>
internal sealed class StockQuestions
{
    /// <summary>From this many rows, it is unlikely that all are sold out. An order form also has only zeros under "Quantity".</summary>
    private const int MinSoldOutRows = 3;

    private readonly TableLocation _table;
    private readonly StockCells? _stock;
    private readonly List<ColumnReading> _unknown;
    private readonly List<(ColumnReading Reading, StockCells Cells)> _compared = [];
    private readonly List<Question> _questions = [];

    /// <summary>The column of quantities, while each row is sold out.</summary>
    private ColumnReading? _emptyStock;
    private int _soldOutRows;

    internal StockQuestions(ColumnMap map)
    {
        _table = map.Table;
        _stock = map.Stock;
        var stock = map.Format.Stock;
        var used = map.StockReadings.Where(reading => reading.IsUsed).ToList();
        _unknown = used.FindAll(reading => !reading.IsChosen && !stock.Guess(reading.Column).IsCertain);

        // Other shop programs have a rule for their columns. A chosen meaning wins over a guessed one.
        var rules = used.FindAll(reading => reading.Meaning == ColumnMeaning.StockRule);
        var values = used.Except(rules).ToList();
        if (map.Format.Kind != FormatKind.Plain || values.Exists(reading => reading.IsChosen))
            return;

        _emptyStock = values is [{ Meaning: ColumnMeaning.Quantity } only] ? only : null;
        if (values.Count > 1)
            _compared = values.ConvertAll(reading => (reading, new StockCells(stock, [reading, .. rules])));
    }

    internal IReadOnlyList<Question> All =>
        _questions is [] && _soldOutRows >= MinSoldOutRows && _emptyStock is { } column ? [AskAboutAll(column)] : _questions;

    internal void Check(SheetRow row)
    {
        if (_emptyStock is not null && _stock!.Read(row).IsSoldOut == true)
            _soldOutRows++;
        else
            _emptyStock = null;

        foreach (var reading in _unknown.FindAll(reading => !row[reading.Column].IsEmpty))
        {
            _unknown.Remove(reading);
            var text = T("What does “{0}” in the column “{1}” mean?", GetText(row, reading), _table.GetHeading(reading.Column));
            _questions.Add(new Question(text, [.. reading.Options.Select(meaning => new Answer(reading.Column, meaning))]));
        }

        if (FindColumn(row, isSoldOut: true) is { } sold && FindColumn(row, isSoldOut: false) is { } available)
        {
            _compared.Clear();
            var text = T(
                "In line {0}, “{1}” is “{2}”, but “{3}” is “{4}”. Which column says whether a product is available?",
                row.Number,
                _table.GetHeading(sold.Column),
                GetText(row, sold),
                _table.GetHeading(available.Column),
                GetText(row, available)
            );
            _questions.Add(new Question(text, [Prefer(sold), Prefer(available)]));
        }
    }

    private static string GetText(SheetRow row, ColumnReading reading) => Excerpt.From(row[reading.Column].Text.Trim());

    private Question AskAboutAll(ColumnReading reading) =>
        new(
            T("The column “{0}” makes all products sold out. What does it mean?", _table.GetHeading(reading.Column)),
            [new Answer(reading.Column, ColumnMeaning.Quantity), new Answer(reading.Column, ColumnMeaning.Unused)]
        );

    private Answer Prefer(ColumnReading reading) =>
        new(reading.Column, reading.Meaning!.Value) { Label = _table.GetHeading(reading.Column) };

    /// <summary>A piece that is reserved or made to order can have any quantity.</summary>
    private ColumnReading? FindColumn(SheetRow row, bool isSoldOut) =>
        _compared
            .Find(column =>
                row[column.Reading.Column] is { IsEmpty: false } cell
                && !StockWords.NeedsNoStock(cell.Text.Trim())
                && column.Cells.Read(row).IsSoldOut == isSoldOut
            )
            .Reading;
}
