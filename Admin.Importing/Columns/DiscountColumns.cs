using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Columns;

/// <param name="IsPercentage">Null if the file doesn't say what the number means.</param>
public sealed record Discount(Cell Cell, decimal Value, bool? IsPercentage)
{
    /// <summary>Lists round their percentages, so a price can differ from the calculated one by this share of the higher price.</summary>
    private const decimal Tolerance = 0.01m;

    /// <summary>A spreadsheet saves 20 % as 0.2 if its cell has no format.</summary>
    public bool CanBeFraction => Value < 1 && IsPercentage != false && !Cell.Text.Contains('%');

    /// <summary>Returns the lower price; null if the unit is unknown, or if nothing would be left to pay.</summary>
    public decimal? Apply(decimal price, string currency)
    {
        if (IsPercentage is not { } isPercentage || (isPercentage && Value >= 100))
            return null;

        var exact = Subtract(price, isPercentage);
        return decimal.Round(exact, Currencies.GetDecimals(currency), MidpointRounding.AwayFromZero) is > 0 and var lower ? lower : null;
    }

    /// <summary>Whether this discount leads from one price to the other.</summary>
    public bool Explains(Cell higher, Cell lower) =>
        ".,".Any(separator =>
            PriceColumns.ReadAmount(higher, separator) is { } before
            && PriceColumns.ReadAmount(lower, separator) is { } after
            && after < before
            && ((IsPercentage != false && Leads(before, after, true)) || (IsPercentage != true && Leads(before, after, false)))
        );

    /// <summary>Whether two discounts give the same price, as far as their units and the price are known.</summary>
    public bool AgreesWith(Discount other, Cell price) =>
        (IsPercentage, other.IsPercentage, PriceColumns.ReadAmount(price)) is not ({ } isPercentage, { } isOtherPercentage, { } amount)
        || Leads(amount, other.Subtract(amount, isOtherPercentage), isPercentage);

    private bool Leads(decimal before, decimal after, bool isPercentage) =>
        (!isPercentage || Value < 100) && Math.Abs(Subtract(before, isPercentage) - after) <= Tolerance * before;

    private decimal Subtract(decimal price, bool isPercentage) => price - (isPercentage ? price / 100 * Value : Value);
}

/// <summary>Reads the discounts of a table. Wix names the unit in a second column, and people write it into the heading or the cell.</summary>
public sealed class DiscountColumns(TableLocation table)
{
    private const int ComparedRows = 50;

    private static readonly Vocabulary Modes = new("discount mode, discount type");
    private static readonly Vocabulary Percentages = new("percent, percentage, rate, Prozent, 割引率");
    private static readonly Vocabulary Amounts = new("amount, fixed");

    private List<(SheetRow Row, Discount Discount)>? _firstDiscounts;

    public int[] Recognized { get; } = table.FindColumns(PriceWords.Discount);

    public int? ModeColumn { get; } = table.FindColumn(Modes);

    private IEnumerable<int> OtherColumns =>
        Recognized.Length == 0 ? [] : table.Header.Cells.Select(cell => cell.Column).Except(Recognized);

    /// <summary>Finds the columns from which the discounts lead to the prices, whatever their headings are.</summary>
    public IEnumerable<int> FindHigher(int price) => OtherColumns.Where(column => Explain(column, price));

    /// <summary>Whether any column has the prices less the discounts.</summary>
    public bool HasLower(int price) => OtherColumns.Any(column => Explain(price, column));

    /// <summary>Whether most discounts of the file lead from the prices of one column to those of another.</summary>
    private bool Explain(int higher, int lower)
    {
        // The first rows don't have to have a discount.
        _firstDiscounts ??=
        [
            .. (
                from row in table.Sheet.Rows
                where row.Number > table.Header.Number
                from discount in Recognized.Select(column => Read(row, column))
                where discount is { Value: > 0 }
                select (row, discount)
            ).Take(ComparedRows),
        ];
        var rows = _firstDiscounts.FindAll(pair => !pair.Row[higher].IsEmpty && !pair.Row[lower].IsEmpty);
        return 2 * rows.Count(pair => pair.Discount.Explains(pair.Row[higher], pair.Row[lower])) > rows.Count;
    }

    /// <param name="unit">What a bare number means. The unit of a cell or of its row wins.</param>
    /// <returns>Null if the row has no discount.</returns>
    public Discount? Read(SheetRow row, int column, Destination? unit = null)
    {
        if (row[column] is not { IsEmpty: false } cell)
            return null;

        if (cell.IsPercentage && decimal.TryParse(cell.Number, CultureInfo.InvariantCulture, out var share))
            return share == 0 ? null : new Discount(cell, Math.Min(Math.Abs(share), 1) * 100, IsPercentage: true);

        var text = cell.Text.Trim();
        var number = text.EndsWith("off", StringComparison.OrdinalIgnoreCase) ? text[..^3] : text;
        var written = PriceText.Parse(number.Trim().Trim('-', '−', '%').Trim());
        if (written.GetValue(separator: null) is not { } value)
            return text is "-" or "–" || YesNo.Parse(text) == false ? null : new Discount(cell, 0, IsPercentage: null);

        bool? isPercentage =
            text.Contains('%') ? true
            : (written.Currency ?? cell.Currency) is not null ? false
            : FindUnit(row[ModeColumn].Text) ?? IsPercentage(unit, column);
        var isFraction = unit == Destination.Fraction && isPercentage == true && !text.Contains('%');
        return value == 0 ? null : new Discount(cell, isFraction ? Math.Min(value, 1) * 100 : value, isPercentage);
    }

    private bool? IsPercentage(Destination? unit, int column) =>
        unit is null || unit == Destination.Discount ? FindUnit(table.GetHeading(column)) : unit != Destination.Amount;

    private static bool? FindUnit(string text) =>
        text.Contains('%') || Percentages.OccursIn(text) ? true
        : Amounts.OccursIn(text) || CurrencyColumns.FindInHeading(text) is not null ? false
        : null;
}
