using System.Text.RegularExpressions;

namespace ProductPlatform.Text.Links;

/// <summary>Tells phone numbers from dates, years and sizes. In doubt, seven digits with the usual separators are a phone number.</summary>
public static partial class TypedPhoneNumbers
{
    /// <summary>Furniture, beds and posters in centimeters. Few phone numbers have only round groups below it.</summary>
    private const int MaxRoundSize = 300;

    public static bool OccursIn(string text) => LongNumber.Matches(TypedDates.Remove(text)).Any(number => !IsYearsOrSizes(number));

    private static bool IsYearsOrSizes(Match match)
    {
        var digits = match.Groups["digits"].Value;
        if (match.Groups["prefix"].Success || !PlainGroups.IsMatch(digits))
            return false;

        var numbers = Separators.Split(digits).Select(group => int.Parse(group, CultureInfo.InvariantCulture)).ToList();
        var years = numbers.FindAll(number => number is >= 1800 and < 2100);
        var sizes = numbers.FindAll(number => !years.Contains(number));
        return match.Groups["unit"].Success || (IsAscending(years) && (AreRound(sizes) || (years.Count == 0 && IsSeries(sizes))));
    }

    private static bool IsAscending(List<int> numbers) => numbers.SequenceEqual(numbers.Order());

    /// <summary>Finds "50 70 100". Four groups are common in phone numbers, so they must be rounder.</summary>
    private static bool AreRound(List<int> sizes) =>
        sizes.TrueForAll(size => size <= MaxRoundSize && size % (sizes.Count > 3 ? 10 : 5) == 0);

    /// <summary>Finds "36 38 40 42" and "98 104 110".</summary>
    private static bool IsSeries(List<int> sizes) =>
        sizes.Count > 2 && sizes.Zip(sizes.Skip(1), (size, next) => next - size).Distinct().ToList() is [> 0 and <= 10];

    [GeneratedRegex(
        @"(?<prefix>(\+|\b(tel|phone|call|mobile|whatsapp)\w{0,4}[.:]?) ?)?(?<digits>\d([ ()./\p{Pd}]{0,3}\d){6,})(?<unit> ?(mm|cm|ml|inch|zoll)\b)?",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 5000
    )]
    private static partial Regex LongNumber { get; }

    /// <summary>Groups of up to four digits, without parentheses and leading zeros.</summary>
    [GeneratedRegex(@"^[1-9][0-9]{0,3}([ ./\p{Pd}]+[1-9][0-9]{0,3})+$", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 5000)]
    private static partial Regex PlainGroups { get; }

    [GeneratedRegex("[^0-9]+", RegexOptions.None, matchTimeoutMilliseconds: 5000)]
    private static partial Regex Separators { get; }
}
