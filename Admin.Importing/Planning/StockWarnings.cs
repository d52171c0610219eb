using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;

namespace Admin.Importing.Planning;

/// <summary>Warns if a file seems to know the stock, but no column decides whether its products are sold out.</summary>
internal sealed class StockWarnings
{
    private static readonly Vocabulary Limits = new("low, min, minimum, max, maximum, alert, threshold, Mindest, sold");

    private readonly TableLocation _table;
    private readonly List<(int Column, StockCells Cells)> _unused = [];
    private readonly int? _tracking;
    private string? _unusedColumn;
    private bool _isTracked;

    internal StockWarnings(ColumnMap map)
    {
        _table = map.Table;
        if (map.Stock is null || map.Find(ProductField.SoldOut) is not null)
            return;

        var stock = map.Format.Stock;
        var candidates = stock.FindCandidates();
        _tracking = candidates.Length == 0 ? stock.Tracking : null;
        foreach (var column in _table.Header.Cells.Select(cell => cell.Column).Where(column => !map.IsUsed(column)))
        {
            if (candidates.Contains(column) || stock.MentionsStock(column))
                _unused.Add((column, new StockCells(stock, stock.Read([column], MeaningChoices.None))));
            else if (_table.GetSamples(column).Any(text => StockWords.IsSoldOut(text) is not null))
                _unused.Add((column, new StockCells(stock, [], [column])));
        }

        // The limit at which another program warns is no stock, nor is the number of pieces sold.
        _unused.RemoveAll(unused => Limits.OccursIn(_table.Header[unused.Column].Text));
    }

    internal void Check(SheetRow row)
    {
        _isTracked |= StockCells.IsTracked(row[_tracking].Text.Trim());
        if (_unusedColumn is not null || _unused.FindIndex(unused => unused.Cells.Read(row).IsSoldOut == true) is not (>= 0 and var index))
            return;

        var column = _unused[index].Column;
        _unusedColumn = T(
            "The column “{0}” looks like the stock, with values such as “{1}”. It isn’t used, so no product becomes sold out. To use it, choose it for “{2}”.",
            _table.GetHeading(column),
            Excerpt.From(row[column].Text),
            ProductField.SoldOut.ImportLabel
        );
    }

    internal string? Find() =>
        _unusedColumn
        ?? (
            _isTracked && _tracking is { } column
                ? T("The file tracks the stock (“{0}”), but has no quantities. No product becomes sold out.", _table.GetHeading(column))
                : null
        );
}
