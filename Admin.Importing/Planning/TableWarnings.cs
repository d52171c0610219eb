using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;

namespace Admin.Importing.Planning;

/// <summary>Names what a file says and the shop can't do. Each warning appears once.</summary>
internal sealed class TableWarnings(ColumnMap map)
{
    private readonly int? _tracking = map.Stock.HasColumns ? null : map.Format.Stock.Tracking;
    private string? _dates;
    private string? _stock;

    internal IEnumerable<string> All => new[] { _dates, _stock }.OfType<string>();

    internal void Check(SheetRow row)
    {
        if (_dates is null && map.Prices.Dates.FindFuture(row) is { } date && map.Prices.OffersReduction(row))
        {
            _dates = T(
                "Dates such as “{0}” decide only today’s prices. The shop doesn’t start or end a sale by itself, so import the file again then.",
                date.Text.Trim()
            );
        }

        if (_stock is null && _tracking is { } column && StockCells.IsTracked(row[column].Text.Trim()))
        {
            _stock = T(
                "The file tracks the stock (“{0}”), but has no quantities. No product becomes sold out.",
                map.Table.GetHeading(column)
            );
        }
    }
}
