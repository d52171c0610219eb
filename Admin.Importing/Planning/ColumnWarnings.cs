using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Planning;

/// <summary>Collects what the user should check about whole columns, while the rows are read. Each doubt gets one warning.</summary>
internal sealed class ColumnWarnings
{
    private readonly ColumnMap _map;
    private readonly string _currency;
    private readonly List<(ProductField Field, int Column)> _openRivals;
    private readonly List<(ProductField Field, int Column)> _rivals = [];
    private readonly List<int> _openStates;
    private readonly StockWarnings _stock;
    private readonly List<string> _warnings = [];
    private int? _openCurrency;
    private bool _hasSale;
    private ColumnReading? _discount;

    internal ColumnWarnings(ColumnMap map, string currency)
    {
        _map = map;
        _currency = currency;
        _stock = new StockWarnings(map);
        var table = map.Table;
        // Further columns of pictures have further pictures.
        _openRivals =
        [
            .. from field in ProductField.Content
            where field is not (ImageField or GalleryField) && map.Find(field) is not null
            from column in map.Format.FindCandidates(field)
            where !map.IsUsed(column) && !map.Readings.Any(reading => reading.Column == column)
            select ((ProductField)field, column),
        ];
        _openStates =
        [
            .. from cell in table.Header.Cells
            where !map.IsUsed(cell.Column) && StateWords.LooksLikeState(cell.Text, table.GetSamples(cell.Column))
            select cell.Column,
        ];
        if (map.Find(ProductField.Price) is { } price)
        {
            _openCurrency = CurrencyColumns.FindColumn(table);
            AddCurrency(price, CurrencyColumns.FindInHeading(table.Header[price].Text));
        }
    }

    internal void Check(SheetRow row)
    {
        _stock.Check(row);
        foreach (var rival in _openRivals.FindAll(rival => Differs(row, rival.Field, rival.Column)))
        {
            _openRivals.Remove(rival);
            _rivals.Add(rival);
        }

        foreach (var column in _openStates.FindAll(column => CanHide(row[column])))
        {
            _openStates.Remove(column);
            _warnings.Add(
                T(
                    "The column “{0}” looks like a state, with values such as “{1}”. It isn’t used, so it hides no product. To use it, choose it for “{2}”.",
                    _map.Table.GetHeading(column),
                    Excerpt.From(row[column].Text),
                    ProductField.Visible.Label
                )
            );
        }

        if (row[_openCurrency] is { IsEmpty: false } currency && AddCurrency(currency.Column, Excerpt.From(currency.Text.Trim())))
            _openCurrency = null;

        _discount ??= _map.Prices.Discounts.FirstOrDefault(reading => _map.Prices.FindDiscount(row, reading.Column) is not null);
        _hasSale |= _map.Prices.HasSalePrice(row);
    }

    internal List<string> ToList()
    {
        List<string> warnings = [];
        if (_hasSale && _map.Prices is { Sale: { } sale, Price: { } regular })
        {
            warnings.Add(
                T(
                    "The price is “{0}” for products that are on sale today, and otherwise “{1}”. You can choose one column instead.",
                    GetHeading(sale),
                    GetHeading(regular)
                )
            );
        }

        if (_discount is { IsChosen: false, Column: var discounts } && _map.Prices.IsDiscountIncluded == false)
        {
            warnings.Add(
                T(
                    "The column “{0}” has discounts. Where one is applied, the price in the file becomes the former price.",
                    GetHeading(discounts)
                )
            );
        }

        foreach (var rivals in _rivals.GroupBy(rival => rival.Field, rival => rival.Column))
        {
            var columns = _map.GetColumns(rivals.Key);
            var used = GetHeading(rivals.Key == ProductField.SoldOut ? columns[0] : columns[^1]);
            var names = rivals.Order().Select(column => GetHeading(column) == used ? T("Column {0}", column + 1) : GetHeading(column));
            var others = string.Join(", ", names.Select(name => T("“{0}”", name)));
            warnings.Add(
                T("{0}: The column “{1}” is used, not {2}. Check that it is the right one.", rivals.Key.ImportLabel, used, others)
            );
        }

        if (_map.Format.Kind == FormatKind.WooCommerce && _map.Find(ProductField.Visible) is null && HasUnusedSwitches())
        {
            warnings.Add(
                T("No column says which products are published, so drafts become visible. Choose it for “{0}”.", ProductField.Visible.Label)
            );
        }

        if (_stock.Find() is { } stock)
            warnings.Add(stock);

        return [.. warnings, .. _warnings];
    }

    /// <summary>WooCommerce writes 1 for a published product, 0 for a private one and -1 for a draft.</summary>
    private bool HasUnusedSwitches() =>
        _map.Table.Header.Cells.Any(cell =>
            !_map.IsUsed(cell.Column)
            && _map.Table.GetSamples(cell.Column).ToList() is [_, ..] texts
            && texts.TrueForAll(text => text.TrimStart('\'') is "1" or "0" or "-1")
        );

    private bool Differs(SheetRow row, ProductField field, int column) =>
        !row[column].IsEmpty && row[column].Text != _map.GetCell(row, field).Text;

    private bool CanHide(Cell cell) =>
        !cell.IsEmpty && !StateWords.IsUnrelated(cell.Text) && _map.Format.IsVisible(GetHeading(cell.Column), cell.Text.Trim()) != true;

    private bool AddCurrency(int column, string? sign)
    {
        var warning = PriceField.FindCurrencyWarning(GetHeading(column), sign, _currency);
        if (warning is not null)
            _warnings.Add(warning);
        return warning is not null;
    }

    private string GetHeading(int column) => _map.Table.GetHeading(column);
}
