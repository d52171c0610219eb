using Admin.Importing.Columns;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;

namespace Admin.Importing.Planning;

/// <summary>Asks which of two columns of the stock decides if they disagree, and whether all products are really sold out.</summary>
internal sealed class StockQuestions
{
    /// <summary>From this many rows, it is unlikely that all are sold out. An order form also has only zeros under "Quantity".</summary>
    private const int MinSoldOutRows = 3;

    private readonly TableLocation _table;
    private readonly StockCells _stock;
    private readonly List<(int Column, StockCells Cells)> _compared = [];
    private Question? _disagreement;

    /// <summary>The column of quantities, while each row is sold out.</summary>
    private int? _emptyStock;
    private int _soldOutRows;

    internal StockQuestions(ColumnMap map, ImportChoices choices)
    {
        _table = map.Table;
        _stock = map.Stock;
        // Other shop programs have a rule for their columns.
        if (map.Format.Kind != FormatKind.Plain)
            return;

        var uses = map.Uses;
        List<int> columns = [.. Destination.Stocks.SelectMany(uses.GetColumns)];
        _emptyStock = columns is [var only] && only == uses.Find(Destination.Quantity) && !uses.IsChosen(only) ? only : null;
        columns.AddRange(uses.GetColumns(Destination.Visible));
        if (columns.Count > 1 && !columns.Contains(choices.DecisiveStock ?? -1))
            _compared = columns.ConvertAll(column => (column, StockCells.ReadOnly(uses, column)));
    }

    internal Question? Find() =>
        _disagreement ?? (_soldOutRows >= MinSoldOutRows && _emptyStock is { } column ? AskAboutAll(column) : null);

    internal void Check(SheetRow row)
    {
        if (_emptyStock is not null && _stock.Read(row).IsSoldOut == true)
            _soldOutRows++;
        else
            _emptyStock = null;

        if (FindColumn(row, isSoldOut: true) is { } sold && FindColumn(row, isSoldOut: false) is { } available)
        {
            _compared.Clear();
            var text = T(
                "In line {0}, “{1}” is “{2}”, but “{3}” is “{4}”. Which column says whether a product is available?",
                row.Number,
                _table.GetHeading(sold),
                Excerpt.From(row[sold].Text.Trim()),
                _table.GetHeading(available),
                Excerpt.From(row[available].Text.Trim())
            );
            _disagreement = new Question(text, [Prefer(sold), Prefer(available)]);
        }
    }

    private Question AskAboutAll(int column) =>
        new(
            T("The column “{0}” makes all products sold out. What does it mean?", _table.GetHeading(column)),
            [Answer.Use(column, Destination.Quantity), Answer.Ignore([column], T("Don’t use this column"))]
        );

    private Answer Prefer(int column) =>
        new(_table.GetHeading(column), ImportChoices.StockName, column.ToString(CultureInfo.InvariantCulture));

    /// <summary>A piece that is reserved or made to order can have any quantity.</summary>
    private int? FindColumn(SheetRow row, bool isSoldOut)
    {
        foreach (var (column, cells) in _compared)
        {
            var text = row[column].Text.Trim();
            if (text.Length > 0 && cells.Read(row).IsSoldOut == isSoldOut && !StockWords.NeedsNoStock(text))
                return column;
        }

        return null;
    }
}
