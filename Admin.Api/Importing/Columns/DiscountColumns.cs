using Admin.Api.Fields;
using Admin.Api.Spreadsheets;

namespace Admin.Api.Importing.Columns;

/// <param name="IsPercentage">Null if the file doesn't say what the number means.</param>
internal sealed record Discount(decimal Value, bool? IsPercentage)
{
    /// <summary>Returns the lower price; null if the unit is unknown, or if nothing would be left to pay.</summary>
    internal decimal? Apply(decimal price, string currency)
    {
        if (IsPercentage is not { } isPercentage || (isPercentage && Value >= 100))
            return null;

        var exact = price - (isPercentage ? price * Value / 100 : Value);
        return decimal.Round(exact, Currencies.GetDecimals(currency), MidpointRounding.AwayFromZero) is > 0 and var lower ? lower : null;
    }
}

/// <summary>Reads the discounts of a table. Wix names the unit in a second column, and people write it into the heading or the cell.</summary>
internal sealed class DiscountColumns(TableLocation table, ImportSettings settings)
{
    private static readonly Vocabulary Values = new(
        "discount, discount value, discount percent, discount percentage, discount amount, discount in",
        "Rabatt, Rabatt in, Nachlass, descuento, remise, réduction"
    );

    private static readonly Vocabulary Modes = new("discount mode, discount type");
    private static readonly Vocabulary Percentages = new("percent, percentage");
    private static readonly Vocabulary Amounts = new("amount, fixed");

    private readonly int? _modeColumn = settings.HasPreview ? table.FindColumn(Modes) : null;

    /// <summary>Null without a preview, because no person would check the prices.</summary>
    internal int? Column { get; } = settings.HasPreview ? table.FindColumn(Values) : null;

    internal bool Contains(int column) => column == Column || (Column is not null && column == _modeColumn);

    /// <returns>Null if the row has no discount.</returns>
    internal Discount? Read(SheetRow row)
    {
        if (row[Column] is not { IsEmpty: false } cell)
            return null;

        if (cell.IsPercentage && decimal.TryParse(cell.Number, CultureInfo.InvariantCulture, out var share))
            return share == 0 ? null : new Discount(Math.Min(Math.Abs(share), 1) * 100, IsPercentage: true);

        var written = PriceText.Parse(cell.Text.Trim().Trim('-', '−', '%').Trim());
        if (written.GetValue(separator: null) is not { } value)
            return new Discount(0, IsPercentage: null);

        var unit = $"{table.GetHeading(cell.Column)} {row[_modeColumn].Text}";
        bool? isPercentage =
            $"{unit}{cell.Text}".Contains('%') || Percentages.OccursIn(unit) ? true
            : written.Currency is not null || Amounts.OccursIn(unit) || CurrencyColumns.FindInHeading(unit) is not null ? false
            : null;
        return value == 0 ? null : new Discount(value, isPercentage);
    }
}
