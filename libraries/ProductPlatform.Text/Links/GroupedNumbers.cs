using System.Text.RegularExpressions;
using PhoneNumbers;

namespace ProductPlatform.Text.Links;

/// <summary>Finds local phone numbers that only their groups of digits tell from other numbers, such as "514 555-0142" in Canada.</summary>
internal static partial class GroupedNumbers
{
    internal static IEnumerable<Match> Find(string text, string country) =>
        Candidate.Matches(text).Where(number => TypedPhoneNumbers.OccursIn(number.Value) && HasUsualGroups(number.Value, country));

    private static bool HasUsualGroups(string text, string country)
    {
        if (TypedDates.IsDate(text) || PhoneLinks.Parse(text, country) is not { } number)
            return false;

        // People may put the prefix for long distance before a number, as in "1-800-555-0146".
        var plans = PhoneNumberUtil.GetInstance();
        var usual = GetGroups(plans.Format(number, PhoneNumberFormat.NATIONAL));
        var typed = GetGroups(text);
        return typed == usual || typed == $"{plans.GetNddPrefixForRegion(country, stripNonDigits: true)} {usual}";
    }

    private static string GetGroups(string number) => Gap.Replace(number, " ").Trim();

    [GeneratedRegex("[^0-9]+", RegexOptions.None, 5000)]
    private static partial Regex Gap { get; }

    /// <summary>Amounts, measurements and the numbers of articles are left out.</summary>
    [GeneratedRegex(
        $$"""
            (?<!{{TypedLinks.Letter}} | [_+/=\#.,(\p{Pd}] | ([0-9)×*\p{Sc}]|\bx)[ \u00A0\u202F]? | \b(sku|ean|isbn|ref|réf|art|no|nr|n°)\.?[ \u00A0]?:?[ \u00A0]?)
            (?>([0-9]{1,2}[ \u00A0.\p{Pd}]?(?=\())? (\([0-9]{1,5}([ \p{Pd}][0-9]{1,4})?\)|[0-9]{1,6}) (([ \u00A0\u202F./\p{Pd}]|(?<=\)))[0-9]{1,8}){1,5})
            (?!{{TypedLinks.Letter}} | [_@] | [.,:/\p{Pd}][0-9] | [ \u00A0\u202F]?([0-9%×*\p{Sc}] | (x|mm|cm|m|km|in|ft|g|kg|lbs?|ml|l|px|kr|zł)\b))
            """,
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture,
        5000
    )]
    private static partial Regex Candidate { get; }
}
