using Admin.Api.Importing.Columns;
using Admin.Api.Importing.Formats;
using Admin.Api.Importing.Values;
using Admin.Api.Spreadsheets;

namespace Admin.Api.Importing.Questions;

/// <summary>Asks what a column of the stock means, and which of two columns decides if they disagree.</summary>
internal sealed class StockQuestions
{
    private readonly TableLocation _table;
    private readonly List<ColumnReading> _unknown;
    private readonly List<(ColumnReading Reading, StockCells Cells)> _compared = [];
    private readonly List<Question> _questions = [];

    internal StockQuestions(ColumnMap map)
    {
        _table = map.Table;
        var stock = map.Format.Stock;
        var used = map.StockReadings.Where(reading => reading.IsUsed).ToList();
        _unknown = used.FindAll(reading => !reading.IsChosen && !stock.Guess(reading.Column).IsCertain);

        // Other shop programs have a rule for their columns. A chosen meaning wins over a guessed one.
        var rules = used.FindAll(reading => reading.Meaning == ColumnMeaning.StockRule);
        var values = used.Except(rules).ToList();
        if (map.Format.Kind == FormatKind.Plain && values.Count > 1 && !values.Exists(reading => reading.IsChosen))
            _compared = values.ConvertAll(reading => (reading, new StockCells(stock, [reading, .. rules])));
    }

    internal IReadOnlyList<Question> All => _questions;

    internal void Check(SheetRow row)
    {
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
