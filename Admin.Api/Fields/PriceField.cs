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

    internal override string Format(ProductContent content) =>
        content.Details.Price is { } price ? PriceText.Format(price, PriceMarks.UserSeparator) : "";

    internal override object Export(Product product) => product.Price is { } price ? price : "";

    internal override ProductContent Copy(ProductContent source, ProductContent target) => WithPrice(target, source.Details.Price);

    internal override string Read(Cell cell) => cell.IsDate ? cell.Text : cell.Number ?? cell.Text;

    internal override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
    {
        if (string.IsNullOrWhiteSpace(text))
            return WithPrice(content, null);

        var written = PriceText.Parse(text);
        if (written.GetValue(PriceMarks.FindByLanguage(text)) is not { } price)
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

    /// <summary>Rewrites a price with two meanings, if the currency decides between them.</summary>
    internal static string Resolve(string text, string currency) =>
        PriceText.Parse(text) is { IsAmbiguous: true } written && written.GetValue(PriceMarks.Find(text, currency)) is { } price
            ? PriceText.Format(price, PriceMarks.UserSeparator)
            : text;

    /// <summary>Returns a warning if a symbol or a code isn't that of the shop's currency.</summary>
    internal static string? FindCurrencyWarning(string label, string? sign, string currency) =>
        sign is null || PriceMarks.IsSignOf(sign, currency)
            ? null
            : T("{0}: The currency is {1}, but the shop shows the same amount in {2}. Prices aren’t converted.", label, sign, currency);

    private static string Describe(FieldFault fault, string label) =>
        fault switch
        {
            FieldFault.Negative => FieldErrors.Negative(label),
            FieldFault.TooLarge => FieldErrors.TooLarge(label, PriceText.Format(Prices.Max, PriceMarks.UserSeparator)),
            _ => T("{0} can have up to {1} decimal places.", label, Prices.Decimals),
        };

    private static string DescribeUnreadable(string label, string text, PriceText written)
    {
        if (written.IsAmbiguous)
            return DescribeAmbiguity(label, text, written);
        if (text.TrimStart() is ['-' or '−', _, ..])
            return FieldErrors.Negative(label);

        var example = PriceText.Format(19.9m, PriceMarks.UserSeparator);
        return T("{0}: “{1}” is not a price. Write a number such as {2}.", label, Excerpt.From(text), example);
    }

    internal static string DescribeAmbiguity(string label, string text, PriceText written) =>
        T(
            "{0}: “{1}” can mean {2} or {3}. Write one of these.",
            label,
            text,
            PriceText.Format(written.WithPoint!.Value, PriceMarks.UserSeparator),
            PriceText.Format(written.WithComma!.Value, PriceMarks.UserSeparator)
        );

    private static ProductContent WithPrice(ProductContent content, decimal? price) =>
        content with
        {
            Details = content.Details with { Price = price },
        };
}
