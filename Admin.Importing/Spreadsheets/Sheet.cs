namespace Admin.Importing.Spreadsheets;

/// <param name="Name">The name on the sheet's tab; null for a text file.</param>
/// <param name="Rows">The rows with values. Unless they are few, each enumeration reads the file again, as far as the caller needs it.</param>
public sealed record Sheet(string? Name, IEnumerable<SheetRow> Rows);

/// <param name="Number">The number that a spreadsheet program or an editor shows, beginning with 1.</param>
/// <param name="Cells">The cells with values, from left to right.</param>
/// <param name="ValueCount">The number of values in a line of text, including empty ones; null in a workbook.</param>
public sealed record SheetRow(int Number, Cell[] Cells, int? ValueCount = null)
{
    /// <summary>Returns the cell of a column, or an empty one.</summary>
    public Cell this[int? column]
    {
        get
        {
            foreach (var cell in Cells)
            {
                if (cell.Column == column)
                    return cell;
            }

            return Cell.Empty;
        }
    }
}

/// <param name="Column">The index of the column, beginning with 0.</param>
/// <param name="Text">The text that the sheet shows.</param>
public sealed record Cell(int Column, string Text)
{
    public static readonly Cell Empty = new(-1, "");

    // One reference for both values keeps the other cells small.
    private readonly Amount? _amount;

    /// <summary>The stored number without its format, such as <c>1250.5</c>; null for other values.</summary>
    public string? Number { get; init; }

    /// <summary>Whether the sheet shows <see cref="Number"/> as a percentage, such as 0.125 as 13 %.</summary>
    public bool IsPercentage { get; init; }

    /// <summary>
    /// The number, rounded to the decimal places that its format shows. Null for General, text, dates, times, percentages, fractions,
    /// exponents and thousands as the unit.
    /// </summary>
    public decimal? ShownNumber
    {
        get => _amount?.Number;
        init => _amount = Amount.Create(value, Currency);
    }

    /// <summary>The symbol or the code that the number's format shows, such as <c>€</c> or <c>CHF</c>.</summary>
    public string? Currency
    {
        get => _amount?.Currency;
        init => _amount = Amount.Create(ShownNumber, value);
    }

    /// <summary>Whether the sheet shows the number as a date or a time.</summary>
    public bool IsDate { get; init; }

    /// <summary>The target of the cell's hyperlink.</summary>
    public string? Link { get; init; }

    /// <summary>Whether the cell has a formula that failed or was never calculated.</summary>
    public bool IsError { get; init; }

    /// <summary>Whether the cell is merged with the one above, and has its value.</summary>
    public bool IsRepeated { get; init; }

    public bool IsEmpty => string.IsNullOrWhiteSpace(Text);

    private sealed record Amount(decimal? Number, string? Currency)
    {
        public static Amount? Create(decimal? number, string? currency) =>
            number is null && currency is null ? null : new(number, currency);
    }
}
