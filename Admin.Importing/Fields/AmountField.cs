using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>A price in the shop's currency.</summary>
public abstract class AmountField(NumberMember member) : DetailField(member)
{
    private readonly NumberMember _member = member;

    public override string Format(ProductContent content) =>
        _member.Read(content) is { } price ? PriceText.Format(price, PriceMarks.UserSeparator) : "";

    public override object Export(ProductSnapshot product) => _member.Read(product.Content) is { } price ? price : "";

    public override string Read(Cell cell) => cell.IsDate ? cell.Text : cell.Number ?? cell.Text;

    public override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
    {
        if (string.IsNullOrWhiteSpace(text))
            return _member.Write(content, null);

        return ParseAmount(text, label, errors) is { } price ? _member.Write(content, price) : content;
    }

    /// <summary>Returns null, and adds the reason, if a text is no valid price.</summary>
    internal static decimal? ParseAmount(string text, string label, List<string> errors)
    {
        var written = PriceText.Parse(text);
        if (written.GetValue(PriceMarks.FindByLanguage(text)) is not { } price)
            errors.Add(DescribeUnreadable(label, text, written));
        else if (Prices.Check(price) is { } fault)
            errors.Add(FieldErrors.ForNumber(fault, label, Prices.Rule));
        else
            return price;
        return null;
    }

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
}
