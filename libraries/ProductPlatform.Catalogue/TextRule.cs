namespace ProductPlatform.Catalogue;

/// <summary>What a text must satisfy to be stored.</summary>
public sealed class TextRule(int maxLength)
{
    /// <summary>In Unicode code points.</summary>
    public int MaxLength => maxLength;

    /// <summary>Whether the text must be an address that a page can link.</summary>
    public bool IsLink { get; init; }

    /// <summary>Returns a text as it is stored: without surrounding space, with line breaks as <c>\n</c>, and null if it is blank.</summary>
    public static string? Clean(string? input) =>
        UnicodeText.Trim(input ?? "") is { Length: > 0 } text
            ? text.Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n')
            : null;

    public IEnumerable<FieldFault> Check(string text)
    {
        if (UnicodeText.Length(text) > maxLength)
            yield return FieldFault.TooLong;
        if (text.Contains('\0'))
            yield return FieldFault.NullCharacter;
        if (UnicodeText.FindLoneSurrogate(text) is not null)
            yield return FieldFault.LoneSurrogate;
        if (IsLink && !ProductDetails.IsLink(text))
            yield return FieldFault.NotLink;
    }

    /// <summary>Returns why a message can't contain a text, as the end of a sentence; null if it can.</summary>
    public string? FindFaultInMessage(string text) =>
        // The producer has stored the text already, so a null character is no reason to keep the product out of the shop.
        Check(text).Except([FieldFault.NullCharacter]).ToList() switch
        {
            [] => null,
            [FieldFault.TooLong, ..] => $"has more than {maxLength} characters.",
            [FieldFault.NotLink, ..] => "is not an http, https, mailto or tel address.",
            _ => "is not valid Unicode.",
        };
}
