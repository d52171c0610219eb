using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Values;

/// <param name="Heading">The name of the column in the file, for messages.</param>
/// <param name="Text">The value without guards, markup and surrounding space.</param>
public readonly record struct CellInput(string Heading, Cell Cell, string Text);

/// <param name="Text">The value as a user would type it into the form; null if the cell can't be used.</param>
public readonly record struct CellValue(string? Text)
{
    public string? Error { get; private init; }

    /// <summary>What the user should check, if the value is new.</summary>
    public string? Warning { get; init; }

    /// <summary>Whether the cell could also mean another value, or has lost a part.</summary>
    public bool IsGuess { get; init; }

    public static CellValue Invalid(string error) => new(null) { Error = error };

    /// <summary>Returns null unless the cell has an error instead of a value. The address in a formula needs no result.</summary>
    public static CellValue? FindFailedFormula(CellInput input) =>
        input.Cell.IsError && input.Text != input.Cell.Link
            ? Invalid(
                T(
                    "{0}: The formula has no result ({1}). Correct it in the spreadsheet and save the file again.",
                    input.Heading,
                    Excerpt.From(input.Text)
                )
            )
            : null;

    /// <summary>Returns the result for a list, of which a product has room for one value.</summary>
    public static CellValue FirstOfList(CellInput input, string first) =>
        new(first) { Warning = T("{0} has several values. Only “{1}” is imported.", input.Heading, Excerpt.From(first)), IsGuess = true };
}
