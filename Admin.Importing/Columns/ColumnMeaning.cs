namespace Admin.Importing.Columns;

/// <summary>What the cells of a column say, where its heading can mislead. These are the values of the arguments <c>meaning-N</c>.</summary>
public enum ColumnMeaning
{
    Unused,

    /// <summary>Yes means sold out.</summary>
    SoldOut,

    /// <summary>Yes, or a number above 0, means that the product can be bought.</summary>
    InStock,

    /// <summary>The number of pieces, which counts only if the stock is tracked.</summary>
    Quantity,

    /// <summary>Words such as "available", "reserved" and "sold".</summary>
    State,

    /// <summary>Whether the stock is tracked, or whether back orders are allowed.</summary>
    StockRule,

    /// <summary>A discount that is subtracted from the price.</summary>
    Percent,

    /// <inheritdoc cref="Percent"/>
    Amount,

    /// <summary>A percentage that is written as 0.2 for 20 %.</summary>
    Fraction,

    /// <summary>The start or the end of a sale.</summary>
    DayFirst,

    /// <inheritdoc cref="DayFirst"/>
    MonthFirst,

    /// <summary>The user has answered that the column is what it was taken for: the price, the sale price or this shop's IDs.</summary>
    Confirmed,
}

/// <summary>How the import reads a column, and what the user can choose instead.</summary>
/// <param name="Meaning">Null if the column is used, but its cells decide which of the options applies.</param>
/// <param name="IsChosen">Whether the user has chosen the meaning. Otherwise, it is a guess.</param>
public sealed record ColumnReading(int Column, ColumnMeaning? Meaning, bool IsChosen, IReadOnlyList<ColumnMeaning> Options)
{
    public bool IsUsed => Meaning != ColumnMeaning.Unused;
}

/// <summary>The meanings that the user has chosen.</summary>
public sealed record MeaningChoices(IReadOnlyDictionary<int, ColumnMeaning> ByColumn)
{
    public static readonly MeaningChoices None = new(new Dictionary<int, ColumnMeaning>());

    public bool Is(int? column, ColumnMeaning meaning) =>
        column is { } index && ByColumn.TryGetValue(index, out var chosen) && chosen == meaning;

    /// <summary>Returns the user's meaning of a column if it is one of the options, and otherwise the guess.</summary>
    public ColumnReading Read(int column, ColumnMeaning? guess, params ColumnMeaning[] options)
    {
        ColumnMeaning[] all = [.. options, ColumnMeaning.Unused];
        var isChosen = ByColumn.TryGetValue(column, out var chosen) && all.Contains(chosen);
        return new ColumnReading(column, isChosen ? chosen : guess, isChosen, all);
    }
}

public static class ColumnMeanings
{
    public static string GetLabel(this ColumnMeaning meaning) =>
        meaning switch
        {
            ColumnMeaning.SoldOut => T("Yes or 1 means sold"),
            ColumnMeaning.InStock => T("Yes or 1 means in stock"),
            ColumnMeaning.Quantity => T("Number of pieces in stock"),
            ColumnMeaning.State => T("Available, reserved or sold"),
            ColumnMeaning.StockRule => T("Rule for the stock"),
            ColumnMeaning.Percent => T("Subtract a percentage"),
            ColumnMeaning.Amount => T("Subtract an amount"),
            ColumnMeaning.Fraction => T("Subtract a fraction (0.2 is 20 %)"),
            ColumnMeaning.DayFirst => T("Dates with the day first"),
            ColumnMeaning.MonthFirst => T("Dates with the month first"),
            _ => T("not used"),
        };
}
