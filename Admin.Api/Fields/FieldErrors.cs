using Admin.Api.PythonPair.Input;
using Microsoft.AspNetCore.Mvc.ModelBinding;

namespace Admin.Api.Fields;

internal static class FieldErrors
{
    internal static string Missing(string label) => T("{0} is missing.", label);

    internal static string TooLong(string label, int length, int limit) =>
        T("{0} is too long: {1} of {2} characters.", label, Times.Count(length), Times.Count(limit));

    internal static string Unprintable(string label) => T("{0} contains characters that cannot be saved.", label);

    /// <summary>Whether a field still has the stored text. A field contains no line breaks and no surrounding space.</summary>
    internal static bool IsSame(string? text, string? stored) => InField(text) == InField(stored);

    private static string InField(string? text) => (text ?? "").ReplaceLineEndings("").Trim();

    /// <summary>Adds the error of a required text, and returns the text without surrounding white space.</summary>
    internal static string? CheckText(this ModelStateDictionary state, string field, string label, string? value, int limit)
    {
        value = value?.Trim();
        if (string.IsNullOrEmpty(value))
            state.AddModelError(field, Missing(label));
        else if (value.Length > limit)
            state.AddModelError(field, TooLong(label, value.Length, limit));
        else if (value.Any(char.IsControl))
            state.AddModelError(field, Unprintable(label));
        return value;
    }

    /// <summary>Returns the message for a value that the validation rules of the API reject.</summary>
    internal static string From(FieldFault fault, string label, string text, int maxLength = Product.MaxTextLength) =>
        fault switch
        {
            FieldFault.Missing or FieldFault.Blank => Missing(label),
            FieldFault.TooLong => TooLong(label, PythonText.Length(PythonText.Strip(text)), maxLength),
            FieldFault.Negative => T("{0} cannot be less than 0.", label),
            FieldFault.TooLarge => T("{0} cannot be more than {1}.", label, Times.Count(uint.MaxValue)),
            FieldFault.NotInteger or FieldFault.TooManyCharacters => T("{0} must be a whole number.", label),
            _ => Unprintable(label),
        };
}
