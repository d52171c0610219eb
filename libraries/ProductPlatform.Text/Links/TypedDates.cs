using System.Text.RegularExpressions;

namespace ProductPlatform.Text.Links;

/// <summary>Finds valid dates with a year of four digits, such as 2027-01-15, 12.12.2026, 3/14/2027 and 20270115.</summary>
public static partial class TypedDates
{
    public static bool IsDate(string text) => Candidate.Match(text) is { Index: 0 } match && match.Length == text.Length && IsValid(match);

    /// <summary>Replaces each date and each range of days with a sign that is no part of a phone number.</summary>
    internal static string Remove(string text) =>
        DayRange.Replace(Candidate.Replace(text, match => IsValid(match) ? "#" : match.Value), match =>
            IsAscending(match) ? "#" : match.Value
        );

    private static bool IsAscending(Match days) =>
        int.Parse(days.Groups["first"].Value, CultureInfo.InvariantCulture)
        < int.Parse(days.Groups["last"].Value, CultureInfo.InvariantCulture);

    private static bool IsValid(Match match)
    {
        return match.Success && (Exists(Read("first"), Read("second")) || Exists(Read("second"), Read("first")));

        int Read(string group) => int.Parse(match.Groups[group].Value, CultureInfo.InvariantCulture);

        bool Exists(int month, int day) => month is >= 1 and <= 12 && day >= 1 && day <= DateTime.DaysInMonth(Read("year"), month);
    }

    /// <summary>After a country code or an area code, the digits belong to a phone number.</summary>
    [GeneratedRegex(
        """
            (?<![0-9] | (\+[0-9]{0,4} | (?<![0-9./-])0[0-9]{2,5})[ )./-]{0,3})
            ( (?<year>(19|20)[0-9]{2}) (?<mark>[./\p{Pd}]) (?<first>[0-9]{1,2}) \k<mark> (?<second>[0-9]{1,2})
            | (?<first>[0-9]{1,2}) (?<mark>[./\p{Pd}])[ ]? (?<second>[0-9]{1,2}) \k<mark>[ ]? (?<year>(19|20)[0-9]{2})
            | (?<year>20[2-4][0-9]) (?<first>[0-9]{2}) (?<second>[0-9]{2})
            )
            (?![0-9])
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 5000
    )]
    private static partial Regex Candidate { get; }

    /// <summary>Finds the days and the year in "Jan 14-16 2027".</summary>
    [GeneratedRegex(
        @"(?<=\p{L}\.? ?)(?<first>[12]?[0-9]|30) ?[/\p{Pd}] ?(?<last>[12]?[0-9]|3[01]),? 20[2-4][0-9](?![ ./\p{Pd}]?[0-9])",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 5000
    )]
    private static partial Regex DayRange { get; }
}
