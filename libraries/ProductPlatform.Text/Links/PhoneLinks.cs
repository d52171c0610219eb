using System.Text.RegularExpressions;
using PhoneNumbers;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Text.Links;

/// <summary>Makes links from the phone numbers that people type.</summary>
public static partial class PhoneLinks
{
    private const string Scheme = "tel:";
    private const int MinLength = 7;

    /// <summary>Returns whether a text looks like a phone number that lacks its country code.</summary>
    public static bool IsLocalNumber(string text) =>
        LabeledNumber.Match(PastedText.Clean(text)).Groups["number"].Value is [not '+', ..] and { Length: >= MinLength };

    /// <summary>Writes a number as people in a country do, and a foreign one with its country code. An unknown number stays as it is.</summary>
    public static string Format(string number, string? country)
    {
        var plans = PhoneNumberUtil.GetInstance();
        return Parse(number, country) is { } parsed
            ? plans.Format(
                parsed,
                plans.IsValidNumberForRegion(parsed, country) ? PhoneNumberFormat.NATIONAL : PhoneNumberFormat.INTERNATIONAL
            )
            : number;
    }

    /// <summary>Finds the valid numbers in a running text. A local one needs the country, and a zero, parentheses, a label or its usual groups.</summary>
    public static IEnumerable<TypedLink> Find(string text, string? country)
    {
        // Japanese and Arabic keyboards have digits of their own.
        text = string.Concat(text.Select(sign => char.IsDigit(sign) ? (char)('0' + CharUnicodeInfo.GetDecimalDigitValue(sign)) : sign));
        var end = 0;
        var numbers = InText.Matches(text).Concat(country is null ? [] : GroupedNumbers.Find(text, country));
        foreach (var number in numbers.OrderBy(number => number.Index))
        {
            if (number.Index >= end && !TypedDates.IsDate(number.Value) && FindValid(number.Value, country) is { } dialed)
            {
                end = number.Index + number.Length;
                yield return new TypedLink(number.Index, number.Length, Scheme + dialed);
            }
        }
    }

    /// <param name="text">A text without invisible marks.</param>
    /// <param name="country">The ISO code of the country to which local numbers belong, or null.</param>
    /// <returns>Null unless the text is a phone number of that country, with a country code or with the scheme.</returns>
    internal static string? Create(string text, string? country)
    {
        if (LabeledNumber.Match(text).Groups["number"] is not { Success: true, Value: var number })
            return null;
        if (country is not null && FindValid(number, country) is { } completed)
            return Scheme + completed;
        if (text.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase))
            return Scheme + JoinDigits(number);
        if (FindInternational(number) is { } international)
            return Scheme + international;

        // A number can be newer than the numbering plans of the library.
        return number is ['+', ..] and { Length: > MinLength } ? Scheme + JoinDigits(number) : null;
    }

    /// <summary>The numbering plan decides whether callers dial the zero in "+44 020" or "+39 02", and tells "0049…" from a barcode.</summary>
    private static string? FindInternational(string number)
    {
        var withPlus = number is ['0', '0', .. var rest] ? "+" + rest : number;
        return withPlus.Contains('+') ? FindValid(withPlus, country: null) : null;
    }

    internal static string? FindValid(string number, string? country) =>
        Parse(number, country) is { } parsed ? PhoneNumberUtil.GetInstance().Format(parsed, PhoneNumberFormat.E164) : null;

    /// <returns>Null unless the number is valid.</returns>
    internal static PhoneNumber? Parse(string number, string? country)
    {
        var plans = PhoneNumberUtil.GetInstance();
        try
        {
            var parsed = plans.ParseAndKeepRawInput(number, country);
            return plans.IsValidNumber(parsed) && !LacksZero(number, parsed) ? parsed : null;
        }
        catch (NumberParseException)
        {
            return null;
        }
    }

    /// <summary>Without its zero, a local number can also lack its area code or have a country code, and would reach a stranger.</summary>
    private static bool LacksZero(string typed, PhoneNumber parsed) =>
        parsed.CountryCodeSource == PhoneNumber.Types.CountryCodeSource.FROM_DEFAULT_COUNTRY
        && PhoneNumberUtil.GetInstance().Format(parsed, PhoneNumberFormat.NATIONAL).First(char.IsAsciiDigit) == '0'
        && typed.First(char.IsAsciiDigit) != '0';

    /// <summary>Callers from abroad don't dial the zero in "+49 (0)30".</summary>
    private static string JoinDigits(string number)
    {
        var dialed = number[0] == '+' ? number.Replace("(0)", "", StringComparison.Ordinal) : number;
        return string.Concat(dialed.Where(character => char.IsAsciiDigit(character) || character is '+' or '-' or '.' or '(' or ')'));
    }

    [GeneratedRegex(
        @"^((t[eé]l\p{L}{0,6}|phone|mobile?)\.?\s?:?(?>\s*))?(?<number>(\(?\+\s?)?[0-9(][0-9\s()./\p{Pd}]*)$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture,
        5000
    )]
    private static partial Regex LabeledNumber { get; }

    /// <summary>Doesn't begin within another number, such as an IBAN. Without a label or a plus, a row of digits needs a gap, unlike a barcode.</summary>
    [GeneratedRegex(
        $$"""
            (?<!{{TypedLinks.Letter}} | {{TypedLinks.Hyphen}} | [_+/=\#.,] | [0-9][ \u00A0])
            ( \+[0-9]{1,3}[ \u00A0]?(\([0-9]{1,5}\))?
            | \([0-9]{2,5}\)
            | 0[0-9]{1,4}(?=[ \u00A0./\p{Pd}])
            | (?<=\b(t[eé]l\p{L}{0,6}|phone|call|mobile?|whatsapp)\.?[ \u00A0]?:?[ \u00A0]{1,2})[0-9]
            )
            ([ \u00A0]?[0-9]{0,4}[ \u00A0]?[/\p{Pd}][ \u00A0]?(?=[0-9]{2}))?
            (([.\p{Pd}](?=[0-9]{2})|[ \u00A0\u202F])?[0-9]){5,14}
            (?!{{TypedLinks.Letter}} | [_@] | [.,:\p{Pd}][0-9] | [ \u00A0]?(uhr|h|am|pm)\b)
            """,
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture,
        5000
    )]
    private static partial Regex InText { get; }
}
