namespace Admin.Api.PythonPair.Input;

/// <summary>An optional count from 0 to 4294967295: 7, "7", 7.0, " 7 " and "7.00" are all seven.</summary>
internal static class CountField
{
    private const int MaxTextLength = 1000;

    internal static ulong Read(FieldValue value, bool isForm, out FieldFault[] faults)
    {
        var number = ParseInteger(WithoutZeroFraction(value.Text));
        faults = value.Kind switch
        {
            FieldKind.Missing => [],
            FieldKind.Null => [FieldFault.Null],
            FieldKind.Text when isForm && value.Text.Length == 0 => [],
            FieldKind.Text when PythonText.Length(value.Text) > MaxTextLength => [FieldFault.TooManyCharacters],
            _ when number is null => [FieldFault.NotInteger],
            _ when number < 0 => [FieldFault.Negative],
            _ when number > uint.MaxValue => [FieldFault.TooLarge],
            _ => [],
        };
        return faults.Length == 0 ? (ulong)(number ?? 0) : 0;
    }

    /// <summary>Removes a trailing point with the zeros and white space after it: "7.00 " becomes "7", "7.5" stays.</summary>
    private static string WithoutZeroFraction(string text) => PythonText.Strip(text).TrimEnd('0') is [.. var integer, '.'] ? integer : text;

    /// <summary>Parses an integer like Python's <c>int()</c>. All integers that are too large result in the same number.</summary>
    private static long? ParseInteger(string text)
    {
        text = PythonText.Strip(text);
        var negative = text.StartsWith('-');
        if (negative || text.StartsWith('+'))
            text = text[1..];

        var number = 0L;
        var afterDigit = false;
        foreach (var rune in text.EnumerateRunes())
        {
            var isDigit = Rune.IsDigit(rune);
            if (isDigit)
                number = Math.Min(number * 10 + (long)Rune.GetNumericValue(rune), uint.MaxValue + 1L);
            else if (rune.Value != '_' || !afterDigit)
                return null;
            afterDigit = isDigit;
        }

        return !afterDigit ? null
            : negative ? -number
            : number;
    }
}
