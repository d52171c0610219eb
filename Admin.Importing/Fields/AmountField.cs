using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>A price in the shop's currency.</summary>
public abstract class AmountField : DetailField
{
    public override string Format(ProductContent content) =>
        GetAmount(content.Details) is { } price ? PriceText.Format(price, PriceMarks.UserSeparator) : "";

    public override object Export(ProductSnapshot product) => GetAmount(product.Content.Details) is { } price ? price : "";

    public override ProductContent Copy(ProductContent source, ProductContent target) => WithPrice(target, GetAmount(source.Details));

    public override string Read(Cell cell) => cell.IsDate ? cell.Text : cell.Number ?? cell.Text;

    public override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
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

    protected abstract decimal? GetAmount(ProductDetails details);

    protected abstract ProductDetails SetAmount(ProductDetails details, decimal? amount);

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

    public static string DescribeAmbiguity(string label, string text, PriceText written) =>
        T(
            "{0}: “{1}” can mean {2} or {3}. Write one of these.",
            label,
            text,
            PriceText.Format(written.WithPoint!.Value, PriceMarks.UserSeparator),
            PriceText.Format(written.WithComma!.Value, PriceMarks.UserSeparator)
        );

    private ProductContent WithPrice(ProductContent content, decimal? price) =>
        content with
        {
            Details = SetAmount(content.Details, price),
        };
}
