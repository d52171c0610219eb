using System.Text.RegularExpressions;
using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Values;

/// <summary>Reads the prices of a column as the sheet shows them.</summary>
internal sealed partial class PriceCells(IEnumerable<Cell> column, ImportFormat format, string currency)
{
    /// <summary>The relative error of a number with single precision, which some programs use for prices.</summary>
    private const decimal Noise = 1e-7m;

    private readonly char[] _separators =
    [
        .. column.Where(cell => cell.Number is null).Select(cell => PriceText.Parse(cell.Text).Separator).OfType<char>().Distinct(),
    ];

    internal CellValue Read(CellInput input)
    {
        // In some languages, a spreadsheet turns the input 19.9 into a date.
        if (input.Cell.IsDate)
        {
            return CellValue.Invalid(
                T("{0}: “{1}” is a date. Format the cell as a number and enter the price again.", input.Heading, Excerpt.From(input.Text))
            );
        }

        return ReadAmount(input, PriceText.Parse(input.Text));
    }

    private CellValue ReadAmount(CellInput input, PriceText written)
    {
        if (input.Cell.ShownNumber is { } shown)
            return Round(input, shown);

        if (input.Cell.Number is not null || (input.Text.Length < 50 && Scientific.IsMatch(input.Text)))
            return ParseNumber(input.Text) is { } number ? Round(input, number) : new CellValue(input.Text);

        if (!written.IsAmbiguous)
            return written.GetValue(null) is { } price ? Round(input, price) : new CellValue(input.Text);

        var certain = _separators switch
        {
            [var only] => only,
            [] => format.DecimalSeparator
                ?? (Currencies.GetDecimals(currency) == 2 ? null : PriceMarks.FindByCurrency(input.Text, currency)),
            _ => null,
        };
        var separator = certain ?? (_separators is [] ? PriceMarks.Find(input.Text, currency) : null);
        if (written.GetValue(separator) is not { } meant)
            return CellValue.Invalid(AmountField.DescribeAmbiguity(input.Heading, input.Text, written));

        return certain is null ? Guess(input, meant) : Round(input, meant);
    }

    /// <summary>Programs store binary fractions, so 19.99 can arrive as 19.990000000000002.</summary>
    private CellValue Round(CellInput input, decimal number)
    {
        var places = Currencies.GetDecimals(currency);
        if (decimal.Round(number, Prices.Decimals) != number)
        {
            var exact = Enumerable.Range(0, Prices.Decimals + 1).Select(count => decimal.Round(number, count)).Where(IsWithinNoise);
            if (exact.Cast<decimal?>().FirstOrDefault() is not { } price)
                return Guess(input, decimal.Round(number, places, MidpointRounding.AwayFromZero));

            number = price;
        }

        var isUsual = decimal.Round(number, Math.Max(places, 2)) == number;
        return new CellValue(Format(number))
        {
            Warning = isUsual
                ? null
                : T("{0}: {1} has more decimal places than prices in {2} usually have.", input.Heading, Format(number), currency),
        };

        // For a large number, the error of single precision would include real cents.
        bool IsWithinNoise(decimal rounded) => Math.Abs(rounded - number) <= Math.Min(Noise * Math.Abs(number), 0.0001m);
    }

    private static CellValue Guess(CellInput input, decimal price) =>
        new(Format(price)) { Warning = T("{0}: “{1}” is read as {2}.", input.Heading, input.Text, Format(price)), IsGuess = true };

    private static decimal? ParseNumber(string text) =>
        decimal.TryParse(text.Replace(',', '.'), NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static string Format(decimal price) => PriceText.Format(price, PriceMarks.UserSeparator);

    [GeneratedRegex(@"^[0-9]([.,][0-9]+)?E[+-][0-9]{1,2}$", RegexOptions.IgnoreCase, 5000)]
    private static partial Regex Scientific { get; }
}
