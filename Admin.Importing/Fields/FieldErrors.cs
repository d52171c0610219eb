using Admin.Languages;
using ProductPlatform.Catalogue;
using ProductPlatform.Text.Links;

namespace Admin.Importing.Fields;

public static class FieldErrors
{
    public static string Missing(string label) => T("{0} is missing.", label);

    public static string TooLong(string label, int length, int limit) =>
        T("{0} is too long: {1} of {2} characters.", label, Numbers.Format(length), Numbers.Format(limit));

    /// <summary>For a limit in UTF-16 code units.</summary>
    public static string TooManyCodeUnits(string label, string text, int limit) =>
        TooLong(label, text.Length, limit) + (text.Any(char.IsSurrogate) ? " " + T("An emoji counts as two or more.") : "");

    public static string Unprintable(string label) => T("{0} contains characters that cannot be saved.", label);

    public static string NotLink(string label, string text) =>
        FindMissingCountryCode(label, text) ?? T("{0} must be an address that begins with https://, http://, mailto: or tel:.", label);

    /// <returns>Null unless a text that is no link looks like a phone number.</returns>
    public static string? FindMissingCountryCode(string label, string text) =>
        PhoneLinks.IsLocalNumber(text) ? T("{0}: Begin a phone number with its country code, as in +44 20 7946 0000.", label) : null;

    public static string Negative(string label) => T("{0} cannot be less than 0.", label);

    public static string TooLarge(string label, string limit) => T("{0} cannot be more than {1}.", label, limit);

    /// <summary>Whether a field still has the stored text. A field contains no line breaks and no surrounding space.</summary>
    public static bool IsSame(string? text, string? stored) => InField(text) == InField(stored);

    private static string InField(string? text) => (text ?? "").ReplaceLineEndings("").Trim();

    /// <summary>Returns the errors of a product's text that <see cref="TextRule.Clean"/> has returned.</summary>
    public static IEnumerable<string> ForText(TextRule rule, string label, string text) =>
        rule.Check(text)
            .Select(fault =>
                fault switch
                {
                    FieldFault.TooLong => TooLong(label, UnicodeText.Length(text), rule.MaxLength),
                    FieldFault.NotLink => NotLink(label, text),
                    _ => Unprintable(label),
                }
            );

    internal static string ForNumber(FieldFault fault, string label, NumberRule rule) =>
        fault switch
        {
            FieldFault.Negative => Negative(label),
            FieldFault.TooLarge => TooLarge(label, NumberField.Format(rule.Max, PriceMarks.UserSeparator)),
            _ when rule.Decimals == 0 => T("{0} must be a whole number.", label),
            _ => T("{0} can have up to {1} decimal places.", label, rule.Decimals),
        };

    public static string ForLikes(FieldFault fault, string label) =>
        fault switch
        {
            FieldFault.Negative => Negative(label),
            FieldFault.TooLarge => TooLarge(label, Numbers.Format(LikesRule.Max)),
            _ => T("{0} must be a whole number.", label),
        };
}
