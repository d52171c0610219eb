using System.Text.RegularExpressions;

namespace ProductPlatform.Text.Links;

/// <summary>A link to WhatsApp, in any of the forms that its apps and link generators give out.</summary>
/// <param name="Address">If the link has a number, an address without a text that works on phones and computers. Otherwise, the link itself.</param>
/// <param name="IsChat">Whether the link leads to its owner. Groups and channels don't.</param>
public sealed partial record WhatsAppLink(string Address, bool IsChat)
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

    /// <summary>With a plus and the country code. Null for short links, which can't carry a text.</summary>
    public string? Number { get; private init; }

    /// <summary>The text with which the message begins.</summary>
    public string? Text { get; private init; }

    /// <param name="country">The shop's country, which completes a local number. WhatsApp itself refuses those.</param>
    /// <returns>Null for a link to another site.</returns>
    public static WhatsAppLink? Parse(string? link, string? country)
    {
        if (link is null || Parts.Match(link) is not { Success: true, Groups: var parts })
            return null;

        var isShort = parts["short"].Success;
        var path = Uri.UnescapeDataString(parts["path"].Value).Trim('/');
        var fields = LinkField.Parse(parts["query"].Value);
        var typed = Read("phone") ?? (isShort ? path : "");
        if (ReadDigits(typed, country) is not { } digits)
            return new WhatsAppLink(link, IsChat: parts["generated"].Success || ChatPath.IsMatch(path));

        return new WhatsAppLink(isShort ? $"https://wa.me/{digits}" : $"https://api.whatsapp.com/send?phone={digits}", IsChat: true)
        {
            Number = "+" + digits,
            Text = Read("text"),
        };

        string? Read(string name) =>
            fields.Find(field => field.Name == name).Value is { Length: > 0 } value
                ? Uri.UnescapeDataString(value.Replace('+', ' '))
                : null;
    }

    /// <summary>Replaces the scheme of the app, which a browser without the app can't open.</summary>
    internal static string? FromAppLink(string text) =>
        text.StartsWith("whatsapp://send", StringComparison.OrdinalIgnoreCase)
            ? "https://api.whatsapp.com/send" + text["whatsapp://send".Length..]
            : null;

    private static string? ReadDigits(string typed, string? country)
    {
        if (typed.Any(char.IsLetter))
            return null;

        var digits = string.Concat(typed.Replace("(0)", "", StringComparison.Ordinal).Where(char.IsAsciiDigit));
        return digits switch
        {
            "" => null,
            ['0', '0', .. var international] => international,
            ['0', ..] when PhoneLinks.FindValid(digits, country) is { } completed => completed[1..],
            _ => digits,
        };
    }

    [GeneratedRegex(
        @"^https?://([a-z]+\.)?((?<short>wa\.me)|(?<generated>wa\.link)|whatsapp\.com)(?<path>/[^?&#]*)?([?&](?<query>.*)|#.*)?$",
        Options,
        5000
    )]
    private static partial Regex Parts { get; }

    /// <summary>The short link of a business, a contact's QR code, a catalogue, or a product in it.</summary>
    [GeneratedRegex("^(message|qr|c|catalog|p|product)/.", Options, 5000)]
    private static partial Regex ChatPath { get; }
}
