using System.Text.RegularExpressions;

namespace Admin.Importing.Spreadsheets;

/// <summary>The decimal places and the currency that a number format shows, such as <c>#,##0.00\ "€";[Red]-#,##0.00\ "€"</c>.</summary>
internal sealed partial class AmountFormat
{
    private const int MaxDecimalPlaces = 28;

    // Other words in a format are units, such as "kg".
    private static readonly Lazy<HashSet<string>> CurrencyNames = new(() =>
        [
            .. CultureInfo
                .GetCultures(CultureTypes.SpecificCultures)
                .SelectMany(culture =>
                    new[] { culture.NumberFormat.CurrencySymbol.TrimEnd('.'), new RegionInfo(culture.Name).ISOCurrencySymbol }
                )
                .Where(name => name.Length > 1),
            .. "Euro Fr SFr R 円 元".Split(' '),
        ]
    );

    private readonly Section[] _sections;

    internal AmountFormat(string code)
    {
        List<List<string>> sections = [new()];
        foreach (var token in Tokens.Matches(code).Select(match => match.Value))
        {
            if (token == ";")
                sections.Add([]);
            else
                sections[^1].Add(token);
        }

        // The section for text has an @, and is the fourth at the latest.
        _sections = [.. sections.Take(3).Where(tokens => !tokens.Contains("@")).Select(ParseSection)];
    }

    /// <summary>Rounds as Excel does; null if the format shows no plain amount.</summary>
    internal decimal? Round(decimal value) =>
        FindSection(value)?.DecimalPlaces is { } places ? decimal.Round(value, places, MidpointRounding.AwayFromZero) : null;

    internal string? FindCurrency(decimal value) => FindSection(value)?.Currency;

    /// <summary>Without conditions, the sections are for positive numbers, negative numbers and zero.</summary>
    private Section? FindSection(decimal value) =>
        _sections switch
        {
            [] => null,
            [var only] => only,
            [var first, _] when first.Condition?.Invoke(value) ?? value >= 0 => first,
            [_, var second] => second,
            [var first, ..] when first.Condition?.Invoke(value) ?? value > 0 => first,
            [_, var second, ..] when second.Condition?.Invoke(value) ?? value < 0 => second,
            [.., var last] => last,
        };

    private static Section ParseSection(List<string> tokens) =>
        new(CountDecimalPlaces(tokens), FindCurrency(tokens), tokens.Select(ParseCondition).FirstOrDefault(test => test is not null));

    private static int? CountDecimalPlaces(List<string> tokens)
    {
        // A literal point between digits, as in 0"."00, moves the point that the reader sees.
        var pattern = string.Concat(tokens.Select(token => token.Length == 1 ? token : (GetLiteral(token) == "." ? "'." : "")));
        if (!pattern.Any(IsDigit) || OtherKind.IsMatch(pattern))
            return null;

        return Math.Min(pattern.SkipWhile(character => character != '.').Count(IsDigit), MaxDecimalPlaces);

        static bool IsDigit(char character) => character is '0' or '#' or '?';
    }

    private static string? FindCurrency(List<string> tokens)
    {
        var declared = tokens
            .Where(token => token.StartsWith("[$", StringComparison.Ordinal))
            .Select(token => token[2..^1].Split('-')[0].Trim())
            .FirstOrDefault(symbol => symbol.Length > 0);
        return declared
            ?? Words
                .Matches(string.Concat(tokens.Select(GetLiteral)))
                .FirstOrDefault(word => word.Groups["symbol"].Success || CurrencyNames.Value.Contains(word.Value))
                ?.Value;
    }

    /// <summary>Returns the text that a token shows. <c>_€</c> is only a space as wide as that symbol.</summary>
    private static string GetLiteral(string token) =>
        token switch
        {
            ['"', .. var text, '"'] => text,
            ['\\', .. var text] => text,
            [_] => token,
            _ => " ",
        };

    private static Func<decimal, bool>? ParseCondition(string token)
    {
        var match = Comparison.Match(token);
        if (!decimal.TryParse(match.Groups["limit"].Value, NumberStyles.Float, CultureInfo.InvariantCulture, out var limit))
            return null;

        var signs = match.Groups["signs"].Value;
        return value => signs.Contains("<=>"[Math.Sign(value.CompareTo(limit)) + 1], StringComparison.Ordinal);
    }

    [GeneratedRegex("""General|"[^"]*"|\[[^\]]*\]|[\\_*].|.""", RegexOptions.IgnoreCase | RegexOptions.Singleline, 5000)]
    private static partial Regex Tokens { get; }

    /// <summary>Percentages, fractions, exponents, dates, times, thousands as the unit, and a literal point.</summary>
    [GeneratedRegex(@"%|/ *[0-9#?]|e[+-]|[ymdhs]|[0#?],+(?![,0#?])|[0#?]'\.[0#?]", RegexOptions.IgnoreCase, 5000)]
    private static partial Regex OtherKind { get; }

    [GeneratedRegex(@"(?<symbol>[A-Z]{0,3}\p{Sc})|\p{L}+", RegexOptions.None, 5000)]
    private static partial Regex Words { get; }

    [GeneratedRegex(@"^\[(?<signs>[<=>]{1,2})(?<limit>.+)\]$", RegexOptions.None, 5000)]
    private static partial Regex Comparison { get; }

    private sealed record Section(int? DecimalPlaces, string? Currency, Func<decimal, bool>? Condition);
}
