using System.Text;

namespace ProductPlatform.Catalogue;

/// <summary>The initial likes of a product. As in Django, "7", " 7 " and "7.00" are all seven.</summary>
public static class LikesRule
{
    public const uint Max = uint.MaxValue;

    /// <returns>0 if the text has a fault.</returns>
    public static ulong Parse(string text, out FieldFault? fault)
    {
        var number = ParseInteger(WithoutZeroFraction(text));
        fault = number switch
        {
            null => FieldFault.NotInteger,
            < 0 => FieldFault.Negative,
            > Max => FieldFault.TooLarge,
            _ => null,
        };
        return fault is null ? (ulong)number!.Value : 0;
    }

    /// <summary>Removes a trailing point with the zeros and white space after it: "7.00 " becomes "7", "7.5" stays.</summary>
    private static string WithoutZeroFraction(string text) => UnicodeText.Trim(text).TrimEnd('0') is [.. var integer, '.'] ? integer : text;

    /// <summary>Parses an integer like Python's <c>int()</c>. All integers that are too large result in the same number.</summary>
    private static long? ParseInteger(string text)
    {
        text = UnicodeText.Trim(text);
        var negative = text.StartsWith('-');
        if (negative || text.StartsWith('+'))
            text = text[1..];

        var number = 0L;
        var afterDigit = false;
        foreach (var rune in text.EnumerateRunes())
        {
            var isDigit = Rune.IsDigit(rune);
            if (isDigit)
                number = Math.Min(number * 10 + (long)Rune.GetNumericValue(rune), Max + 1L);
            else if (rune.Value != '_' || !afterDigit)
                return null;
            afterDigit = isDigit;
        }

        return !afterDigit ? null
            : negative ? -number
            : number;
    }
}
