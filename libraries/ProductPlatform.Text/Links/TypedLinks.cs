using System.Buffers;
using System.Text.RegularExpressions;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Text.Links;

/// <summary>An address in a running text.</summary>
/// <param name="Address">The address with its scheme.</param>
public readonly record struct TypedLink(int Index, int Length, string Address);

/// <summary>The rule for the addresses that people type: into a field, as the target of a link, or within a text.</summary>
public static partial class TypedLinks
{
    private const string HebrewAndArabic = @"\u0590-\u077F";

    /// <summary>The scripts in which a word can stand directly before or after an address.</summary>
    private const string JoiningScripts =
        $@"{HebrewAndArabic}\u0E00-\u109F\u1100-\u11FF\u1780-\u17FF\u2E80-\uD7FF\uF900-\uFEFC\uFF21-\uFFDC";

    /// <summary>A character of a word, except for the <see cref="JoiningScripts"/>.</summary>
    /// <remarks>The class must not ignore case. Otherwise, subtracting the Kelvin and Ångström signs also subtracts k and å.</remarks>
    internal const string Letter = $@"(?-i:[\w-[_{HebrewAndArabic}\u0E00-\u109F\u1100-\u11FF\u1780-\u17FF\u2000-\uFFFF]])";

    /// <summary>A pasted word can have other hyphens and invisible marks. If they ended it, a part of an address would be linked.</summary>
    private const string Label = $"(?:{Letter}|[{PastedText.Hyphens}{PastedText.BreakMarks}-])";
    private const string Mailbox = $"(?:{Letter}|_)(?:{Label}|[_.+'&]){{0,63}}@(?>{Label}{{1,63}}(?:\\.{Label}{{1,63}}){{1,8}})";

    /// <summary>Spaces, quotation marks, East Asian punctuation, symbols and emoji end an address.</summary>
    private const string End = """\s<>"`“”„‘’«»‹›…©®™،؛؟\u200B-\u200D\u2022\u2190-\u2BFF\u3000-\u303F\uD800-\uF8FF\uFE0F\uFF01-\uFF20""";

    /// <summary>The sentence goes on where the script changes within a word, or where a Japanese particle follows a slash.</summary>
    private const string NextWord = $@"(?<=[a-z0-9])[{JoiningScripts}]|(?<=/)[\u3041-\u309F]";

    /// <summary>A space without width separates Thai words, but also lets a long address break.</summary>
    private const string Part = $@"(?:(?!{NextWord})[^{End}{PastedText.DirectionMarks}]|\u200B(?={Letter}|[./?-]))";

    private const string UsualEnding =
        "com|org|net|info|shop|store|art|studio|io|me|co|eu|uk|ie|de|at|ch|fr|es|pt|it|nl|be|dk|se|no|fi|pl|cz|sk|ee|us|ca|au|nz|br|mx|jp";

    /// <summary>Without www, only a path and a usual ending tell a host from two words without a space after the full stop.</summary>
    private const string HostWithPath = $@"(?={Letter})(?:(?>{Label}{{1,63}})\.){{1,4}}(?:{UsualEnding})/";

    /// <summary>A hyphen within a word. Hebrew also puts one between a preposition and a Latin word or a number.</summary>
    internal const string Hyphen = $"(?<![{HebrewAndArabic}])[{PastedText.Hyphens}-]";

    private const string PhoneGap = $@"[ \u00A0\u202F()./{PastedText.Hyphens}-]";
    private const string Punctuation = ".,;:!?'*|" + PastedText.BreakMarks;

    private const string Addresses = $$"""
        (?<!(?:{{Letter}}|[.%+@/]|{{Hyphen}})_*|{{Letter}}\u00AD)
        (?:
            (?<mail>(?<!_|{{Letter}}['’&=\#$!~*^])(?:mailto:{{Mailbox}}(?>\?{{Part}}{1,2001})?|{{Mailbox}})(?!_*{{Letter}}|@))
          | (?<phone>(?-i:tel:)[{{PastedText.DirectionMarks}}]?(?>\+?[0-9](?:{{PhoneGap}}{0,3}[0-9]){2,30}))
          | (?=https?://|www\.|{{HostWithPath}})(?>{{Part}}{1,2001})
        )
        """;

    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture;

    private const int MaxLength = 2000;
    private const int MaxPhoneDigits = 15;

    /// <summary>Each match of <see cref="Addresses"/> contains one of these texts.</summary>
    private static readonly SearchValues<string> Marks = SearchValues.Create(
        ["@", "/", "tel:", "www."],
        StringComparison.OrdinalIgnoreCase
    );

    /// <summary>Adds the scheme that people leave out, as in <c>hello@example.com</c>, <c>example.com/shop</c> or <c>+44 20 7946 0000</c>.</summary>
    /// <param name="country">The shop's country, which completes a local phone number.</param>
    public static string Complete(string input, string? country = null) =>
        PastedText.RemoveMarks(input) switch
        {
            { Length: > MaxLength } => input,
            var text when WholeMailAddress.IsMatch(text) => "mailto:" + PastedText.Clean(text),
            var text when PhoneLinks.Create(text, country) is { } link => link,
            var text when WhatsAppLink.FromAppLink(text) is { } link => link,
            // The keyboard of a phone begins with a capital letter.
            var text when text.StartsWith("mailto:", StringComparison.OrdinalIgnoreCase) => "mailto:"
                + PastedText.Clean(text["mailto:".Length..]),
            var text when text.StartsWith("www.", StringComparison.OrdinalIgnoreCase) || WholeWebAddress.IsMatch(text) => "https://" + text,
            var text => text,
        };

    /// <summary>Finds the addresses in a text. An address that can't be linked whole isn't found.</summary>
    public static IEnumerable<TypedLink> Find(string text)
    {
        // Most texts have no address, and the expression tries each position.
        if (!text.AsSpan().ContainsAny(Marks))
            yield break;

        for (var match = Anywhere.Match(text); match.Success; )
        {
            var link = Read(text, match);
            if (link is not null)
                yield return link.Value;

            match = Anywhere.Match(text, match.Index + (link?.Length ?? match.Length));
        }
    }

    /// <summary>Finds the addresses in a text, and the phone numbers between them.</summary>
    public static IEnumerable<TypedLink> FindWithPhoneNumbers(string text, string? country)
    {
        var start = 0;
        foreach (var address in Find(text).Append(new TypedLink(text.Length, 0, "")))
        {
            foreach (var number in PhoneLinks.Find(text[start..address.Index], country))
            {
                yield return number with
                {
                    Index = start + number.Index,
                };
            }

            if (address.Length > 0)
                yield return address;

            start = address.Index + address.Length;
        }
    }

    /// <summary>Returns the address that begins at a position of a text, or null.</summary>
    public static TypedLink? FindAt(string text, int index) =>
        AtPosition.Match(text, index) is { Success: true } match ? Read(text, match) : null;

    /// <summary>Whether a character is a letter or a digit that an address can begin with.</summary>
    public static bool IsLetter(char character) => char.IsLetterOrDigit(character) && OneLetter.IsMatch([character]);

    private static TypedLink? Read(string text, Match match)
    {
        if (match.Length > MaxLength || (match.Groups["phone"].Success && match.Value.Count(char.IsAsciiDigit) > MaxPhoneDigits))
            return null;

        var typed = TrimPunctuation(CutAtDelimiter(match.ValueSpan), isUnderlined: text.AsSpan(0, match.Index).EndsWith('_')).ToString();
        var address = Complete(typed);
        var isHostMissing = typed.Equals("www", StringComparison.OrdinalIgnoreCase);
        return !isHostMissing && ProductDetails.IsLink(address) ? new TypedLink(match.Index, typed.Length, address) : null;
    }

    /// <summary>A closing bracket belongs to an address that has the opening one. Before the query, a bar divides the cells of a table.</summary>
    private static ReadOnlySpan<char> CutAtDelimiter(ReadOnlySpan<char> address)
    {
        var open = 0;
        var isQuery = false;
        for (var index = 0; index < address.Length; index++)
        {
            var character = address[index];
            isQuery |= character == '?';
            open += character is '(' or '[' ? 1 : 0;
            open -= character is ')' or ']' ? 1 : 0;
            if (open < 0 || (character == '|' && !isQuery))
                return address[..index];
        }

        return address;
    }

    /// <summary>Removes the punctuation of the sentence, and the marks of emphasis. The ID of a video can end with an underscore.</summary>
    private static ReadOnlySpan<char> TrimPunctuation(ReadOnlySpan<char> address, bool isUnderlined) =>
        address.TrimEnd(isUnderlined ? Punctuation + "_" : Punctuation);

    [GeneratedRegex(Letter, Options, 5000)]
    private static partial Regex OneLetter { get; }

    [GeneratedRegex(Addresses, Options, 5000)]
    private static partial Regex Anywhere { get; }

    [GeneratedRegex($@"\G{Addresses}", Options, 5000)]
    private static partial Regex AtPosition { get; }

    [GeneratedRegex($@"^{Mailbox}(?<!\.[0-9]+)(\?.*)?$", Options, 5000)]
    private static partial Regex WholeMailAddress { get; }

    /// <summary>The name of a file, such as <c>mug.html</c>, is no host.</summary>
    [GeneratedRegex($@"^({Label}+\.)+(?!(html?|php|aspx?|pdf|jpe?g|png|webp|gif)\b)[a-z]{{2,}}([/?\#].*)?$", Options, 5000)]
    private static partial Regex WholeWebAddress { get; }
}
