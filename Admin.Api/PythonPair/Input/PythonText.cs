namespace Admin.Api.PythonPair.Input;

/// <summary>Handles text and numbers as Python does where .NET behaves differently.</summary>
internal static class PythonText
{
    // Python treats the four ASCII separators as white space, .NET doesn't.
    private static readonly char[] Spaces =
    [
        .. Enumerable.Range(0, char.MaxValue).Select(code => (char)code).Where(char.IsWhiteSpace),
        .. "\u001c\u001d\u001e\u001f",
    ];

    internal static string Strip(string text) => text.Trim(Spaces);

    /// <summary>Returns the length in code points. A lone surrogate counts as one.</summary>
    internal static int Length(string text) => text.EnumerateRunes().Count();

    /// <summary>Returns the first surrogate that isn't part of a pair; null if the text has none.</summary>
    internal static char? LoneSurrogate(string text)
    {
        var position = 0;
        foreach (var rune in text.EnumerateRunes())
        {
            // The enumerator returns a replacement character for a lone surrogate.
            if (rune.IsBmp && char.IsSurrogate(text[position]))
                return text[position];
            position += rune.Utf16SequenceLength;
        }

        return null;
    }

    /// <summary>Formats a JSON number as Python's <c>str()</c> does.</summary>
    internal static string FromNumber(string json)
    {
        if (json.AsSpan().IndexOfAny('.', 'e', 'E') < 0)
            return json == "-0" ? "0" : json;

        var value = double.Parse(json, NumberStyles.Float, CultureInfo.InvariantCulture);
        if (double.IsInfinity(value))
            return value > 0 ? "inf" : "-inf";

        var text = value.ToString("R", CultureInfo.InvariantCulture);
        // Python writes an exponent from 1e16. In .NET, the limit depends on the number of digits.
        if (Math.Abs(value) is >= 1e15 and < 1e17)
        {
            text = decimal.Parse(text, NumberStyles.Float, CultureInfo.InvariantCulture)
                .ToString(Math.Abs(value) < 1e16 ? "G" : "0.################e+00", CultureInfo.InvariantCulture);
        }

        return text.AsSpan().ContainsAny('.', 'E', 'e') ? text.ToLowerInvariant() : text + ".0";
    }
}
