using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;

namespace Admin.Importing.Planning;

/// <summary>Reads the cells of a table by the destinations of its columns.</summary>
public sealed class ColumnMap
{
    private static readonly Vocabulary FormerSkuHeadings = new("handle");

    private readonly Dictionary<ProductField, int[]> _columns;
    private readonly Dictionary<int, ColumnUse> _translated;
    private readonly bool _isListOfWrongRows;

    public ColumnMap(TableLocation table, ImportFormat format, ImportChoices choices)
    {
        Table = table;
        Format = format;
        _isListOfWrongRows = table.Header.ValueCount is not null && table.Headings.Contains(ExportFormat.Reason);
        Uses = ColumnProposals.Create(table, format, choices);
        Prices = new PriceRule(table, format, Uses, choices.DateOrder);
        Stock = new StockCells(Uses, choices.DecisiveStock);

        var foreignIds = table.FindColumn(ProductField.Id.Headings);
        HandleColumn = choices.Find(ImportChoices.VariantsName) is null ? format.HandleColumn : choices.VariantsColumn;
        IsHandleChosen = choices.VariantsColumn is not null;
        Uses.Propose(Destination.Structure, new[] { HandleColumn, foreignIds }.OfType<int>().Concat(format.StructureColumns));
        UsesHandlesAsSkus = HandleColumn is { } handle && IsStructure(handle) && format.HasReadableHandles(handle);
        FormerSkuColumn = table.FindColumn(FormerSkuHeadings);
        Attributes = new AttributeMap(this, choices);

        _columns = ProductField.All.ToDictionary(field => field, field => Uses.GetColumns(Destination.FromField(field)));
        _columns[ProductField.Price] = Prices.Price is { } price ? [price] : [];
        HasSkus = Find(ProductField.Sku) is not null;
        if (!HasSkus && UsesHandlesAsSkus)
            _columns[ProductField.Sku] = [HandleColumn!.Value];

        IdColumn = Find(ProductField.Id) ?? (foreignIds is { } ids && IsStructure(ids) ? ids : null);
        AreIdsConfirmed = choices.Find(ImportChoices.IdsName) == ImportChoices.Own;
        Ids =
            Find(ProductField.Id) is not { } own || choices.Find(ImportChoices.IdsName) == ImportChoices.Foreign ? IdOrigin.Foreign
            : AreIdsConfirmed || Uses.IsChosen(own) ? IdOrigin.Chosen
            : format.Ids;

        _translated = choices
            .Meanings.Where(choice => IsDropped(choice.Key) || (choice.Value.HasWords && Uses.IsUsed(choice.Key)))
            .ToDictionary();

        bool IsStructure(int column) => Uses.GetUse(column).Destination == Destination.Structure;

        bool IsDropped(int column) => !Uses.IsUsed(column) && !Attributes.IsPart(column) && !(IsHandleChosen && column == HandleColumn);
    }

    public TableLocation Table { get; }

    public ImportFormat Format { get; }

    public ColumnUses Uses { get; }

    public PriceRule Prices { get; }

    public StockCells Stock { get; }

    public AttributeMap Attributes { get; }

    public IdOrigin Ids { get; }

    /// <summary>Whether the user has answered that the file is from this shop.</summary>
    public bool AreIdsConfirmed { get; }

    /// <summary>The column with IDs, which can be those of another program.</summary>
    public int? IdColumn { get; }

    /// <summary>The column that joins variants: rows with the same value are one product.</summary>
    public int? HandleColumn { get; }

    public bool IsHandleChosen { get; }

    /// <summary>Whether a product without a SKU gets its handle as one.</summary>
    public bool UsesHandlesAsSkus { get; }

    /// <summary>A column whose value an import in another format can have stored as the SKU.</summary>
    public int? FormerSkuColumn { get; }

    /// <summary>Whether the file has SKUs, and not only handles.</summary>
    public bool HasSkus { get; }

    /// <summary>Whether a column can name or identify a product.</summary>
    public bool HasKeys => (Find(ProductField.Title) ?? Find(ProductField.Sku) ?? Find(ProductField.Id) ?? HandleColumn) is not null;

    public int? Find(ProductField field) => _columns[field] is [var best, ..] ? best : null;

    public IReadOnlyList<int> GetColumns(ProductField field) => _columns[field];

    public bool Has(ProductValue value) =>
        value.Field switch
        {
            AttributeField attribute => Attributes.Fields.Contains(attribute),
            _ when value == ProductValue.State => Stock.HasColumns,
            var field => Find(field) is not null,
        };

    /// <summary>Whether a row keeps the cell of a column.</summary>
    public bool IsKept(int column) =>
        Uses.IsUsed(column) || column == HandleColumn || column == FormerSkuColumn || Attributes.IsPart(column);

    public bool IsReason(int column) =>
        !Uses.IsUsed(column) && Table.Header[column].Text.Trim().Equals(ExportFormat.Reason, StringComparison.OrdinalIgnoreCase);

    /// <summary>Applies the user's choices to a row. Her words become those of the import, and the columns that she has switched off disappear.</summary>
    /// <param name="isProduct">An empty cell can be a state of a product. In a variant, it says nothing.</param>
    public SheetRow Translate(SheetRow row, bool isProduct)
    {
        if (_translated.Count == 0)
            return row;

        var states =
            from choice in _translated
            where Uses.IsUsed(choice.Key)
            let cell = row[choice.Key]
            where isProduct || !cell.IsEmpty
            select choice.Value.Translate(cell.Text.Trim()) is { } word ? new Cell(choice.Key, word) : cell;
        return row with
        {
            Cells = [.. row.Cells.Where(cell => !_translated.ContainsKey(cell.Column)), .. states.Where(cell => !cell.IsEmpty)],
        };
    }

    /// <summary>Whether a destination of states knows a word. Any other destination takes all texts.</summary>
    public bool Understands(Destination destination, string word) =>
        destination switch
        {
            _ when destination == Destination.Visible => StateWords.IsUnrelated(word) || Format.IsVisible(word) is not null,
            _ when destination == Destination.Reserved || destination == Destination.ShowsPrice => YesNo.Parse(word) is not null,
            _ => StockCells.Understands(destination, word),
        };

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

    public string ReadText(Cell cell, ProductField field) =>
        cell.IsEmpty ? "" : Format.Decode(field, Unescape(field.Read(cell)).Trim()).Trim();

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
}
