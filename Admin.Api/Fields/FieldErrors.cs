using Admin.Api.Languages;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using ProductPlatform.Catalogue;

namespace Admin.Api.Fields;

internal static class FieldErrors
{
    internal static string Missing(string label) => T("{0} is missing.", label);

    internal static string TooLong(string label, int length, int limit) =>
        T("{0} is too long: {1} of {2} characters.", label, Numbers.Format(length), Numbers.Format(limit));

    /// <summary>For a limit in UTF-16 code units.</summary>
    internal static string TooManyCodeUnits(string label, string text, int limit) =>
        TooLong(label, text.Length, limit) + (text.Any(char.IsSurrogate) ? " " + T("An emoji counts as two or more.") : "");

    internal static string Unprintable(string label) => T("{0} contains characters that cannot be saved.", label);

    internal static string NotLink(string label, string text) =>
        FindMissingCountryCode(label, text) ?? T("{0} must be an address that begins with https://, http://, mailto: or tel:.", label);

    /// <returns>Null unless a text that is no link looks like a phone number.</returns>
    internal static string? FindMissingCountryCode(string label, string text) =>
        PhoneLinks.IsLocalNumber(text) ? T("{0}: Begin a phone number with its country code, as in +44 20 7946 0000.", label) : null;

    internal static string Negative(string label) => T("{0} cannot be less than 0.", label);

    internal static string TooLarge(string label, string limit) => T("{0} cannot be more than {1}.", label, limit);

    /// <summary>Whether a field still has the stored text. A field contains no line breaks and no surrounding space.</summary>
    internal static bool IsSame(string? text, string? stored) => InField(text) == InField(stored);

    private static string InField(string? text) => (text ?? "").ReplaceLineEndings("").Trim();

    /// <summary>Adds the error of a required text, and returns the text without surrounding white space.</summary>
    internal static string? CheckText(
        this ModelStateDictionary state,
        string field,
        string label,
        string? value,
        int limit,
        bool countsCodePoints = false
    )
    {
        value = value?.Trim();
        if (string.IsNullOrEmpty(value))
            state.AddModelError(field, Missing(label));
        else if (countsCodePoints && UnicodeText.Length(value) > limit)
            state.AddModelError(field, TooLong(label, UnicodeText.Length(value), limit));
        else if (!countsCodePoints && value.Length > limit)
            state.AddModelError(field, TooManyCodeUnits(label, value, limit));
        else if (value.Any(char.IsControl))
            state.AddModelError(field, Unprintable(label));
        return value;
    }

    /// <summary>Returns the errors of a product's text that <see cref="TextRule.Clean"/> has returned.</summary>
    internal static IEnumerable<string> ForText(TextRule rule, string label, string text) =>
        rule.Check(text)
            .Select(fault =>
                fault switch
                {
                    FieldFault.TooLong => TooLong(label, UnicodeText.Length(text), rule.MaxLength),
                    FieldFault.NotLink => NotLink(label, text),
                    _ => Unprintable(label),
                }
            );

    internal static string ForLikes(FieldFault fault, string label) =>
        fault switch
        {
            FieldFault.Negative => Negative(label),
            FieldFault.TooLarge => TooLarge(label, Numbers.Format(LikesRule.Max)),
            _ => T("{0} must be a whole number.", label),
        };
}
