using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Planning;

/// <summary>Finds the unused columns whose amounts stay close to the price in each row, such as sale prices under an unknown heading.</summary>
internal sealed class FurtherPrices(ColumnMap map)
{
    private const int ComparedRows = 20;
    private const decimal LowestShare = 0.3m;
    private const decimal HighestShare = 2m;
    private const decimal CloseRows = 0.8m;

    /// <summary>The amounts of each column, divided by the prices. Known prices, such as the cost, have been weighed against each other.</summary>
    private readonly Dictionary<int, List<decimal>> _shares = map
        .Table.Header.Cells.Select(cell => cell.Column)
        .Where(column => map.Prices.Price is not null && map.Uses.IsFree(column))
        .Where(column => !map.Format.Prices.Candidates.Contains(column) && !map.Format.Prices.IsInternal(column))
        .ToDictionary(column => column, _ => new List<decimal>());

    internal void Check(SheetRow row)
    {
        foreach (var cell in _shares.Count == 0 ? [] : row.Cells)
        {
            if (_shares.GetValueOrDefault(cell.Column) is { Count: < ComparedRows } shares && ReadShare(row, cell) is { } share)
                shares.Add(share);
        }
    }

    /// <summary>Returns what a column can be besides the price; nothing if its values don't follow the prices.</summary>
    internal Destination[] ListMeanings(int column)
    {
        var shares = _shares.GetValueOrDefault(column, []);
        var close = shares.Count(share => share is >= LowestShare and <= HighestShare);
        if (close < CloseRows * shares.Count || shares.TrueForAll(share => share == 1))
            return [];

        return shares.Average() < 1
            ? [Destination.SalePrice, Destination.Price]
            : [Destination.Price, Destination.FromField(ProductField.FormerPrice)];
    }

    /// <summary>Returns 0 for a text, and null if there is nothing to compare. Programs write 0 for no sale price.</summary>
    private decimal? ReadShare(SheetRow row, Cell cell) =>
        (PriceColumns.ReadAmount(cell), PriceColumns.ReadAmount(row[map.Prices.Price])) switch
        {
            (null, _) => 0,
            (> 0 and var amount, >= 0.01m and var price) => Math.Min(amount, 100 * Math.Min(price, int.MaxValue)) / price,
            _ => null,
        };
}
