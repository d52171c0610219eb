using System.Text.RegularExpressions;

namespace Admin.Importing.Spreadsheets;

/// <summary>Workbooks store the characters that XML doesn't allow as <c>_x001F_</c> (ECMA-376, ST_Xstring).</summary>
internal static partial class WorkbookText
{
    /// <summary>Also escapes what readers would change: a carriage return, and white space at either end. SpreadCheetah does neither.</summary>
    internal static string Escape(string text) => NeedsEscape.Replace(text, match => $"_x{(int)match.Value[0]:X4}_");

    internal static string Unescape(string text)
    {
        if (!text.Contains("_x", StringComparison.Ordinal))
            return text;

        var result = new StringBuilder();
        var position = 0;
        foreach (var match in Escaped.EnumerateMatches(text))
        {
            var code = ushort.Parse(text.AsSpan(match.Index + 2, 4), NumberStyles.HexNumber, CultureInfo.InvariantCulture);
            result.Append(text.AsSpan(position..match.Index)).Append((char)code);
            position = match.Index + match.Length;
        }

        return result.Append(text.AsSpan(position)).ToString();
    }

    [GeneratedRegex(@"[\x00-\x08\x0B-\x1F\uFFFE\uFFFF]|^[ \t\n]|[ \t\n]\z|_(?=x[0-9A-Fa-f]{4})", RegexOptions.None, 5000)]
    private static partial Regex NeedsEscape { get; }

    [GeneratedRegex("_x[0-9A-Fa-f]{4}_", RegexOptions.None, 5000)]
    private static partial Regex Escaped { get; }
}
