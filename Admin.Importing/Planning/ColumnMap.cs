using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;

namespace Admin.Importing.Planning;

/// <summary>Assigns the columns of a table to the fields of a product, by the format or by the user's choice, and reads their cells.</summary>
public sealed class ColumnMap
{
    private static readonly Vocabulary FormerSkuHeadings = new("handle");

    private readonly Dictionary<ProductField, int[]> _columns;
    private readonly HashSet<int> _used;
    private readonly HashSet<int> _shown;
    private readonly bool _isListOfWrongRows;

    public ColumnMap(TableLocation table, ImportFormat format, TableChoices choices)
    {
        Table = table;
        Format = format;
        _columns = ProductField.All.ToDictionary(field => field, field => Assign(field, choices.Columns));
        Prices = new PriceRule(table, format, choices, Find(ProductField.Price), Find(ProductField.FormerPrice));
        _columns[ProductField.Price] = Prices.Price is { } price ? [price] : [];
        _isListOfWrongRows = table.Header.ValueCount is not null && table.Headings.Contains(ExportFormat.Reason);
        IdColumn = Find(ProductField.Id) ?? table.FindColumn(ProductField.Id.Headings);
        FormerSkuColumn = table.FindColumn(FormerSkuHeadings);
        if (choices.Meanings.Is(IdColumn, ColumnMeaning.Unused))
            _columns[ProductField.Id] = [];

        int?[] confirmable = [Find(ProductField.Id), Prices.Price, Prices.Sale];
        Confirmed = [.. confirmable.Where(column => choices.Meanings.Is(column, ColumnMeaning.Confirmed)).OfType<int>().Distinct()];
        Ids = choices.Columns is null && !AreIdsConfirmed ? format.Ids : IdOrigin.Chosen;
        if (Find(ProductField.Id) is null)
            Ids = IdOrigin.Foreign;

        if (format.Settings.HasPreview)
        {
            // The first rows don't have to show that a status can also be "sold out".
            var states = GetColumns(ProductField.Visible).Except(format.FindColumns(ProductField.SoldOut));
            StockReadings = format.Stock.Read(GetColumns(ProductField.SoldOut), choices.Meanings);
            Stock = new StockCells(format.Stock, StockReadings, states.Except(GetColumns(ProductField.SoldOut)));
        }

        _shown = [.. Readings.Select(reading => reading.Column)];
        var unused = StockReadings.Where(reading => !reading.IsUsed).Select(reading => reading.Column);
        _used =
        [
            .. _columns.SelectMany(field => field.Key == ProductField.SoldOut ? field.Value.Except(unused) : field.Value),
            .. Prices.FurtherColumns,
        ];
    }

    public TableLocation Table { get; }

    public ImportFormat Format { get; }

    public IdOrigin Ids { get; }

    /// <summary>The columns of IDs and prices about which the user has answered a question.</summary>
    public IReadOnlyList<int> Confirmed { get; }

    public bool AreIdsConfirmed => Find(ProductField.Id) is { } column && Confirmed.Contains(column);

    public PriceRule Prices { get; }

    public IReadOnlyList<ColumnReading> StockReadings { get; } = [];

    /// <summary>The columns whose meaning the user can choose.</summary>
    public IEnumerable<ColumnReading> Readings => Prices.Discounts.Concat(Prices.Dates.Readings).Concat(StockReadings);

    /// <summary>Null without a preview. Only a column "Sold out" counts then, like that of any other field.</summary>
    public StockCells? Stock { get; }

    /// <summary>The column with IDs, which can be those of another program.</summary>
    public int? IdColumn { get; }

    /// <summary>A column whose value an import in another format can have stored as the SKU.</summary>
    public int? FormerSkuColumn { get; }

    /// <summary>Whether the file has SKUs, and not only handles.</summary>
    public bool HasSkus => Find(ProductField.Sku) is { } column && column != Format.HandleColumn;

    /// <summary>Whether a product without a SKU gets its handle as one. The user can also choose the column of handles for the SKU.</summary>
    public bool UsesHandlesAsSkus => Format.HasReadableHandles || Find(ProductField.Sku) == Format.HandleColumn;

    /// <summary>Whether a column can name or identify a product.</summary>
    public bool HasKeys => (Find(ProductField.Title) ?? Find(ProductField.Sku) ?? Find(ProductField.Id) ?? Format.HandleColumn) is not null;

    public int? Find(ProductField field) => _columns[field] is [var best, ..] ? best : null;

    public IReadOnlyList<int> GetColumns(ProductField field) => _columns[field];

    public bool IsUsed(int column) => _used.Contains(column) || column == Format.HandleColumn || column == Format.PicturePositionColumn;

    /// <summary>Whether a row keeps the cell of a column, to find its product or to show it beside a choice.</summary>
    public bool IsKept(int column) => IsUsed(column) || column == IdColumn || column == FormerSkuColumn || _shown.Contains(column);

    public bool IsReason(int column) =>
        !IsUsed(column) && Table.Header[column].Text.Trim().Equals(ExportFormat.Reason, StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the last filled cell of a field's columns.</summary>
    public Cell GetCell(SheetRow row, ProductField field)
    {
        var columns = _columns[field];
        for (var index = columns.Length - 1; index >= 0; index--)
        {
            if (row[columns[index]] is { IsEmpty: false } cell)
                return cell;
        }

        return Cell.Empty;
    }

    public string ReadText(SheetRow row, ProductField field) => ReadText(GetCell(row, field), field);

    public CellInput Read(Cell cell, ProductField field)
    {
        var column = cell.IsEmpty ? Find(field) : cell.Column;
        return new CellInput(column is null ? field.Name : Table.GetHeading(column.Value), cell, ReadText(cell, field));
    }

    /// <summary>Returns the texts as which a product can have the value of a cell: as the import reads it, and as it is written.</summary>
    public IEnumerable<string> GetStoredForms(SheetRow row, ProductField field)
    {
        var cell = GetCell(row, field);
        var text = ReadText(cell, field);
        return text == cell.Text && !text.Contains('\'') ? [text] : new[] { text, cell.Text, Csv.Unescape(cell.Text) }.Distinct();
    }

    /// <summary>Removes the guards of the dashboard's CSV files. A list of wrong rows has them in every format.</summary>
    public string Unescape(string text) => _isListOfWrongRows ? Csv.Unescape(text) : Format.RemoveGuards(text);

    private string ReadText(Cell cell, ProductField field) =>
        cell.IsEmpty ? "" : Format.Decode(field, Unescape(field.Read(cell)).Trim()).Trim();

    private int[] Assign(ProductField field, IReadOnlyDictionary<ProductField, int>? chosen)
    {
        var recognized = Format.FindColumns(field);
        return chosen is null ? recognized : new ColumnChoice(chosen.TryGetValue(field, out var column) ? column : null).Select(recognized);
    }
}
