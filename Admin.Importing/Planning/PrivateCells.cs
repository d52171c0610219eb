using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Planning;

/// <summary>
/// Reads the private values of new products. Those of existing products stay: they have no version, so an old file could bring back a
/// cleared note.
/// </summary>
internal sealed class PrivateCells(ColumnMap map)
{
    private readonly (PrivateField Field, int Column)[] _columns =
    [
        .. from field in PrivateField.All from column in map.Uses.GetColumns(Destination.FromField(field)) select (field, column),
    ];

    private bool _hasSkipped;

    /// <summary>Null unless a row of an existing product has a private value.</summary>
    internal string? Warning =>
        _hasSkipped
            ? T(
                "Existing products keep their private notes, and the dates and prices of their sales. Change these in the list of products."
            )
            : null;

    /// <summary>In a file without a column of states, a date says that the product is reserved or sold.</summary>
    internal ProductContent ReadAvailability(SheetRow row, ProductContent content) =>
        map.Stock.HasColumns ? content
        : Has(PrivateField.SoldOn, row) ? content.With(Availability.SoldOut)
        : Has(PrivateField.ReservedOn, row) ? content.With(Availability.Reserved)
        : content;

    internal PrivateValues Read(SheetRow row, ProductContent content, bool isNew, RowNotes notes)
    {
        var values = PrivateValues.None;
        foreach (var (field, column) in _columns.Where(pair => !row[pair.Column].IsEmpty))
        {
            List<string> errors = [];
            if (!isNew)
                _hasSkipped = true;
            else if (field.AppliesTo(content))
                values = field.Parse(ReadText(field, row[column]), values, map.Format.Settings.Calendar, errors);
            else
                errors.Add(T("{0} doesn’t fit the availability of the product.", field.Label));
            errors.ForEach(notes.LeaveOut);
        }

        return values;
    }

    private bool Has(PrivateField field, SheetRow row) => Array.Exists(_columns, pair => pair.Field == field && !row[pair.Column].IsEmpty);

    private string ReadText(PrivateField field, Cell cell) =>
        !field.IsPrice ? map.Unescape(cell.Text)
        : cell is { IsDate: false, ShownNumber: { } shown } ? PriceText.Format(shown)
        : PriceField.Resolve(map.Unescape(ProductField.Price.Read(cell)), map.Format.Settings.Currency);
}
