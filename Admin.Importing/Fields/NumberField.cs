using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>An optional number that is no price.</summary>
public sealed class NumberField(NumberMember member) : DetailField(member)
{
    private readonly NumberMember _member = member;

    /// <summary>Writes a number so that it has the same value in every language: no groups, and never three decimal places.</summary>
    internal static string Format(decimal number, char separator) =>
        (number.ToString(CultureInfo.InvariantCulture) + (number.Scale == 3 ? "0" : "")).Replace('.', separator);

    public override string Format(ProductContent content) =>
        _member.Read(content) is { } number ? Format(number, PriceMarks.UserSeparator) : "";

    public override object Export(ProductSnapshot product) =>
        _member.Read(product.Content) switch
        {
            null => "",
            { Scale: 0 } whole => (long)whole,
            { } number => number,
        };

    public override string Read(Cell cell) => !cell.IsDate && NumberRule.Parse(cell.Number) is { } number ? Format(number, '.') : cell.Text;

    /// <summary>Accepts both decimal separators. No currency tells what "1,250" means, so such a text is an error.</summary>
    public override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
    {
        if (string.IsNullOrWhiteSpace(text))
            return _member.Write(content, null);

        var written = PriceText.Parse(text);
        // If neither meaning is valid, choosing one wouldn't help.
        var isInvalidEitherWay = written is { WithPoint: { } one, WithComma: { } other } && IsInvalid(one) && IsInvalid(other);
        if (written.Currency is not null || written.GetValue(isInvalidEitherWay ? PriceMarks.UserSeparator : null) is not { } number)
        {
            errors.Add(DescribeUnreadable(label, text, written));
            return content;
        }

        if (_member.Rule.Check(number) is { } fault)
        {
            errors.Add(FieldErrors.ForNumber(fault, label, _member.Rule));
            return content;
        }

        return _member.Write(content, number);
    }

    private bool IsInvalid(decimal number) => _member.Rule.Check(number) is not null;

    private static string DescribeUnreadable(string label, string text, PriceText written) =>
        written.IsAmbiguous ? AmountField.DescribeAmbiguity(label, text, written)
        : text.TrimStart() is ['-' or '−', _, ..] ? FieldErrors.Negative(label)
        : T("{0}: “{1}” is not a number. Write it without a unit.", label, Excerpt.From(text));
}
