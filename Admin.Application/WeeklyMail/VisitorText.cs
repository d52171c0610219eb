using System.Text.RegularExpressions;
using ProductPlatform.Text.Links;

namespace Admin.Application.WeeklyMail;

/// <summary>
/// Writes a search, a source or a campaign for a mail. Any visitor can choose these texts, and the reader trusts the mail of her own shop.
/// So a text is short and quoted, and has nothing that a mail program turns into a link.
/// </summary>
internal static partial class VisitorText
{
    private const int MaxLength = 30;

    internal static string Quote(string text) => T("“{0}”", Defuse(text));

    internal static string Defuse(string text)
    {
        var plain = Others.Replace(text.Normalize(NormalizationForm.FormKC), " ");
        var words = plain.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(DefuseWord);
        var runes = LongNumber.Replace(string.Join(' ', words), ShortenNumber).EnumerateRunes().ToList();
        return runes.Count is > 0 and <= MaxLength ? string.Concat(runes) : string.Concat(runes.Take(MaxLength - 1)).TrimEnd() + "…";
    }

    /// <summary>A dot can make a host or an IP address of a word.</summary>
    private static string DefuseWord(string word) =>
        TypedDates.IsDate(word) || Decimal.IsMatch(word) ? word : word.Replace(".", "[.]", StringComparison.Ordinal);

    /// <summary>Phones link a row of digits as a phone number.</summary>
    private static string ShortenNumber(Match number) => TypedDates.IsDate(number.Value) ? number.Value : number.Value[..2] + "…";

    /// <summary>Includes colons, at signs, quotation marks and all other dots. A slash stays only in a date or a fraction.</summary>
    [GeneratedRegex(@"[^\p{L}\p{M}\p{Nd}./&'%,_-]|(?<![0-9])/|/(?![0-9])", RegexOptions.None, 5000)]
    private static partial Regex Others { get; }

    [GeneratedRegex(@"^[0-9]+\.[0-9]*$", RegexOptions.None, 5000)]
    private static partial Regex Decimal { get; }

    [GeneratedRegex(@"\d([ ./_-]{0,3}\d){6,}", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex LongNumber { get; }
}
