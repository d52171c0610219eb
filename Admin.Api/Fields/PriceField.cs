using Admin.Api.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Fields;

internal sealed class PriceField : DetailField
{
    internal override string Name => "price";

    internal override string Label => T("Price");

    internal override Vocabulary Headings { get; } =
        new(
            "price, variant price, regular price, selling price, retail price, unit price, price EUR, price USD, price GBP",
            "Preis, regulärer Preis, Verkaufspreis, Bruttopreis, Preis brutto, Preis in, Preis in EUR, Preis EUR, Preis CHF",
            "precio, precio normal, PVP, prix, tarif régulier, tarif, prix TTC"
        );

    private static NumberFormatInfo UserFormat => PageCulture.Current.NumberFormat;

    private static char UserSeparator => UserFormat.NumberDecimalSeparator == "," ? ',' : '.';

    /// <summary>Returns the decimal separators that the texts of a column use.</summary>
    internal static char[] FindSeparators(IEnumerable<Cell> column) =>
        [.. column.Where(cell => cell.Number is null).Select(cell => PriceText.Parse(cell.Text).Separator).OfType<char>().Distinct()];

    internal override string Format(ProductContent content) =>
        content.Details.Price is { } price ? PriceText.Format(price, UserSeparator) : "";

    internal override object Export(Product product) => product.Price is { } price ? price : "";

    internal override ProductContent Copy(ProductContent source, ProductContent target) => WithPrice(target, source.Details.Price);

    /// <summary>A workbook stores binary fractions, so 19.9 can arrive as 19.899999999999999.</summary>
    internal override string Read(Cell cell) =>
        !cell.IsDate && decimal.TryParse(cell.Number, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            ? PriceText.Format(decimal.Round(number, Prices.Decimals))
            : cell.Text;

    internal override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
    {
        if (string.IsNullOrWhiteSpace(text))
            return WithPrice(content, null);

        var written = PriceText.Parse(text);
        if (written.GetValue(FindUserSeparator(text)) is not { } price)
        {
            errors.Add(DescribeUnreadable(label, text, written));
            return content;
        }

        if (Prices.Check(price) is { } fault)
        {
            errors.Add(Describe(fault, label));
            return content;
        }

        return WithPrice(content, price);
    }

    /// <summary>The other prices of the column decide an ambiguous one. If none has a separator, the user's language decides.</summary>
    protected override string? Interpret(FieldInput input)
    {
        // In some languages, a spreadsheet turns the input 19.9 into a date.
        if (input.Cell.IsDate)
        {
            input.Row.Errors.Add(
                T("{0}: “{1}” is a date. Format the cell as a number and enter the price again.", input.Heading, Excerpt.From(input.Text))
            );
            return null;
        }

        var written = PriceText.Parse(input.Text);
        if (!written.IsAmbiguous)
            return input.Text;

        var separator = input.Row.PriceSeparators switch
        {
            [] => FindUserSeparator(input.Text),
            [var only] => only,
            _ => null,
        };
        if (written.GetValue(separator) is not { } price)
        {
            input.Row.Errors.Add(DescribeAmbiguity(input.Heading, input.Text, written));
            return null;
        }

        var text = PriceText.Format(price, UserSeparator);
        if (input.Row.PriceSeparators.Length == 0)
            input.Row.Warnings.Add(T("{0}: “{1}” is read as {2}.", input.Heading, input.Text, text));
        return text;
    }

    /// <summary>Returns null if the user's language doesn't use the mark in the text. For example, French numbers have no point.</summary>
    private static char? FindUserSeparator(string text)
    {
        var mark = text.Contains(',') ? "," : ".";
        return mark == UserFormat.NumberDecimalSeparator || mark == UserFormat.NumberGroupSeparator ? UserSeparator : null;
    }

    private static string Describe(FieldFault fault, string label) =>
        fault switch
        {
            FieldFault.Negative => FieldErrors.Negative(label),
            FieldFault.TooLarge => FieldErrors.TooLarge(label, PriceText.Format(Prices.Max, UserSeparator)),
            _ => T("{0} can have up to {1} decimal places.", label, Prices.Decimals),
        };

    private static string DescribeUnreadable(string label, string text, PriceText written)
    {
        if (written.IsAmbiguous)
            return DescribeAmbiguity(label, text, written);
        if (text.TrimStart() is ['-' or '−', _, ..])
            return FieldErrors.Negative(label);

        var example = PriceText.Format(19.9m, UserSeparator);
        return T("{0}: “{1}” is not a price. Write a number such as {2}.", label, Excerpt.From(text), example);
    }

    private static string DescribeAmbiguity(string label, string text, PriceText written) =>
        T(
            "{0}: “{1}” can mean {2} or {3}. Write one of these.",
            label,
            text,
            PriceText.Format(written.WithPoint!.Value, UserSeparator),
            PriceText.Format(written.WithComma!.Value, UserSeparator)
        );

    private static ProductContent WithPrice(ProductContent content, decimal? price) =>
        content with
        {
            Details = content.Details with { Price = price },
        };
}
