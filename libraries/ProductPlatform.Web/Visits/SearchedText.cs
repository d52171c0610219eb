using System.Text;
using System.Text.RegularExpressions;
using ProductPlatform.Text.Links;

namespace ProductPlatform.Web.Visits;

/// <summary>Decides what is kept of a text that a visitor has searched for, and of the name of a campaign.</summary>
public static partial class SearchedText
{
    /// <summary>The most code points that the events of visits accept.</summary>
    public const int MaxLength = 100;

    /// <returns>Null for an empty text, and for one that looks like an email address or a phone number.</returns>
    public static string? Normalize(string typed)
    {
        // Normalization refuses U+FFFE. It turns full-width signs and digits into those that the patterns know.
        var text = Invisible.Replace(typed, "").Normalize(NormalizationForm.FormKC).ToLowerInvariant();
        text = Spaces.Replace(text, " ").Trim();
        if (text.Length == 0 || EmailAddress.IsMatch(text) || TypedPhoneNumbers.OccursIn(text))
            return null;

        return string.Concat(text.EnumerateRunes().Take(MaxLength)).TrimEnd();
    }

    /// <summary>Format characters, except the two joiners, which Persian words and emoji need.</summary>
    [GeneratedRegex(@"[\p{Cf}\uFFFE\uFFFF-[\u200C\u200D]]", RegexOptions.None, matchTimeoutMilliseconds: 5000)]
    private static partial Regex Invisible { get; }

    [GeneratedRegex(@"[\s\p{Cc}]+", RegexOptions.None, matchTimeoutMilliseconds: 5000)]
    private static partial Regex Spaces { get; }

    /// <summary>With a space beside the at sign, only a domain tells an address from "pop-up @ town hall".</summary>
    [GeneratedRegex(
        @"\w@\w|\w ?(\(at\)|\[at\]) ?\w|\w ?@ ?[\w-]{1,63}(\.| \. | dot )\w",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 5000
    )]
    private static partial Regex EmailAddress { get; }
}
