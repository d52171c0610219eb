using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Planning;

/// <summary>Turns the cells of a row into the values of its product. An invalid optional value is left out, with a warning.</summary>
/// <param name="usesIds">Whether the IDs of the file mean products here.</param>
internal sealed class RowReader(ProductTable table, KnownProducts known, bool usesIds)
{
    private readonly ColumnMap _map = table.Map;
    private readonly ImportFormat _format = table.Map.Format;
    private readonly ContentField[] _fieldsWithOneCell =
    [
        .. ProductField.Content.Where(field =>
            table.Map.Find(field) is not null && field is not (GalleryField or AmountField or SoldOutField)
        ),
    ];

    private readonly RowPricing _pricing = new(table);
    private readonly RowStates _states = new(table.Map);
    private readonly PictureCells _pictures = new(table.Map, known);
    private readonly PrivateCells _private = new(table.Map);
    private readonly CategoryCells _categories = new(table, known);

    /// <summary>The first row in which only question marks differ from a stored text.</summary>
    private int? _rowWithLostLetters;

    internal ForeignCurrencies Currencies => _pricing.Currencies;

    internal AttributeCells Attributes { get; } = new(table.Map, known);

    /// <param name="stored">The product that the row changes; null for a new one.</param>
    internal ImportedProduct Read(ProductRow row, ProductSnapshot? stored, RowNotes notes)
    {
        var content = stored?.Content ?? ProductContent.Blank;
        foreach (var field in _fieldsWithOneCell)
            content = ReadField(field, row, stored, content, notes);

        content = Attributes.Read(row, content, notes, (written, current) =>
            HasLostLetters(row, written.Heading, written.Text, current, notes)
        );
        var pricing = _pricing.Read(row, stored, notes);
        content = pricing == content.Details.GetPricing() ? content : content.With(pricing);
        content = _states.ReadStock(row, ReadGallery(row, stored, content, notes), notes);
        content = _private.ReadAvailability(row.Cells, content);
        return new ImportedProduct(stored?.Id, content, ReadLikes(row, stored is null, notes))
        {
            IsHidden = _states.IsHidden(row, stored, notes),
            Private = _private.Read(row.Cells, content, stored is null, notes),
        };
    }

    /// <summary>Returns what the user should know about all rows that were read.</summary>
    internal IEnumerable<string?> FindWarnings() =>
        [
            .. Currencies.Warnings,
            _categories.FindWarning(),
            _private.Warning,
            _rowWithLostLetters is { } number
                ? T(
                    "Some texts have question marks in place of letters, as in line {0}. The products keep their letters. To avoid this, save the file as a workbook (.xlsx) or as CSV UTF-8.",
                    number
                )
                : null,
        ];

    private ProductContent ReadField(ContentField field, ProductRow row, ProductSnapshot? stored, ProductContent content, RowNotes notes)
    {
        var cell = _map.GetCell(row.Cells, field);
        var current = stored is null ? null : field.Format(stored.Content);
        if (current is not null && Repeats(field, cell, current))
            return content;

        var input = _map.Read(cell, field);
        var value = CellValue.FindFailedFormula(input) ?? Interpret(field, row, input, stored);
        if (value.Text == current && value.Error is null)
        {
            // The preview says why a product keeps a SKU that differs from the cell.
            notes.Warnings.AddRange(field == ProductField.Sku && value.Warning is { } kept ? [kept] : []);
            return content;
        }

        // A new product needs no picture, even in an export.
        var isRemoved = _format.EmptyCellsRemove && stored is not null;
        if (value.Text is "" && field != ProductField.Title && !isRemoved)
            return content;
        if (HasLostLetters(row, input.Heading, value.Text, current, notes))
            return content;

        List<string> errors = value.Error is null ? [] : [value.Error];
        var parsed = value.Text is null ? content : field.Parse(value.Text, content, input.Heading, errors);
        if (errors.Count == 0)
        {
            notes.Add(value);
            return parsed;
        }

        // A picture can't be removed, so an empty cell is no value to leave out.
        if (field == ProductField.Title || value.Text is "")
        {
            notes.Errors.AddRange(errors);
            return parsed;
        }

        notes.LeaveOut(errors[0]);
        return content;
    }

    private ProductContent ReadGallery(ProductRow row, ProductSnapshot? stored, ProductContent content, RowNotes notes)
    {
        var current = ProductField.Gallery.Format(content);
        if (current.Length > 0 && _format.Repeats(_map.GetCell(row.Cells, ProductField.Gallery).Text, current))
            return content;

        var value = _pictures.ReadGallery(row, content.Image, stored);
        var isRemoved = _format.EmptyCellsRemove && _map.Find(ProductField.Gallery) is not null;
        if (value.Text == current || (value.Text is "" && !isRemoved))
            return content;
        if (HasLostLetters(row, ProductField.Gallery.Label, value.Text, current, notes))
            return content;

        notes.Warnings.AddRange(value.Warning is { } warning && !notes.Warnings.Contains(warning) ? [warning] : []);
        return GalleryField.Write(content, GalleryField.Split(value.Text!));
    }

    private bool HasLostLetters(ProductRow row, string heading, string? text, string? current, RowNotes notes)
    {
        if (text is null || current is null || !LostLetters.ReplaceWordOf(text, current))
            return false;

        _rowWithLostLetters ??= row.Number;
        if (!LostLetters.IsSameText(text, current))
            notes.LeaveOut(T("{0}: Question marks would replace stored letters.", heading));
        return true;
    }

    /// <summary>An unchanged text is accepted, because an old product can violate the rules.</summary>
    private bool Repeats(ContentField field, Cell cell, string current)
    {
        // The name of a photo that was uploaded meanwhile now finds it.
        if (field == ProductField.Image && !usesIds && known.Photos.ContainsKey(cell.Text.Trim()))
            return false;

        // An empty cell can still give the product its handle as its SKU.
        return (field != ProductField.Sku || current.Length > 0) && _format.Repeats(field.Read(cell), current);
    }

    private CellValue Interpret(ContentField field, ProductRow row, CellInput input, ProductSnapshot? stored) =>
        field switch
        {
            ImageField => _pictures.ReadFirst(input, stored),
            FeaturedField => new CellValue(FeaturedField.KeepPlace(input.Heading, input.Text, stored?.Content.Display.Featured)),
            SkuField => ReadSku(row, input, stored?.Content.Details.Sku),
            CategoryField => _categories.Read(input, stored?.Content.Details.Category),
            _ => new CellValue(input.Text),
        };

    private CellValue ReadSku(ProductRow row, CellInput input, string? current)
    {
        if (row.Sku.Text is not "" && SkuCells.CanBecome(current, row.WrittenSku))
        {
            var warning = T(
                "{0}: A spreadsheet has turned the SKU “{1}” into “{2}”. The product keeps its SKU.",
                input.Heading,
                current,
                row.WrittenSku
            );
            return new CellValue(current) { Warning = warning };
        }

        // Other programs can rely on a SKU, so a handle never replaces one.
        if (row.Sku.Text is "" && row.Handle.Length > 0)
            return new CellValue(current ?? (_map.UsesHandlesAsSkus ? row.HandleAsSku : ""));

        return current is not null && (row.HasWeakSku || row.Sku.Text == current) ? new CellValue(current) : row.Sku;
    }

    private ulong ReadLikes(ProductRow row, bool isNew, RowNotes notes)
    {
        var input = _map.Read(_map.GetCell(row.Cells, ProductField.Likes), ProductField.Likes);
        var value = CellValue.FindFailedFormula(input) ?? LikesCells.Read(input, isNew);
        notes.Add(value);
        return LikesField.Parse(value.Text, out _);
    }
}
