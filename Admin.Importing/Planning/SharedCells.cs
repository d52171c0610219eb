using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Planning;

/// <summary>Keeps the cells that an import uses. Most columns repeat a few values, and their rows share one cell for each.</summary>
internal sealed class SharedCells(ColumnMap map)
{
    private const int MaxCellsOfColumn = 500;
    private const int MaxLength = 100;

    private readonly Dictionary<int, HashSet<Cell>> _byColumn = [];

    internal Cell[] Keep(SheetRow row) => [.. row.Cells.Where(cell => map.IsKept(cell.Column)).Select(Share)];

    private Cell Share(Cell cell)
    {
        if (cell.Text.Length > MaxLength)
            return cell;

        var known = _byColumn.GetValueOrDefault(cell.Column) ?? (_byColumn[cell.Column] = []);
        if (known.TryGetValue(cell, out var same))
            return same;

        if (known.Count < MaxCellsOfColumn)
            known.Add(cell);
        return cell;
    }
}
