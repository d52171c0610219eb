using ProductPlatform.Catalogue;

namespace Admin.Api.PythonPair.Input;

/// <summary>The errors of fields. Clients can depend on these texts, which are those of Django REST framework.</summary>
internal static class DjangoMessages
{
    internal const string Missing = "This field is required.";
    internal const string Null = "This field may not be null.";
    internal const string NotText = "Not a valid string.";
    internal const string Blank = "This field may not be blank.";
    internal const string NotInteger = "A valid integer is required.";
    internal const string NumberTooLong = "String value too large.";
    internal const string NotBoolean = "Must be a valid boolean.";

    internal static string TooLong(int maxLength) => $"Ensure this field has no more than {maxLength} characters.";

    internal static string ForText(FieldFault fault, TextRule rule, string text) =>
        fault switch
        {
            FieldFault.TooLong => TooLong(rule.MaxLength),
            FieldFault.NullCharacter => "Null characters are not allowed.",
            FieldFault.LoneSurrogate => $"Surrogate characters are not allowed: U+{(int)UnicodeText.FindLoneSurrogate(text)!:X}.",
            _ => NotText,
        };

    internal static string ForLikes(FieldFault fault) =>
        fault switch
        {
            FieldFault.Negative => "Ensure this value is greater than or equal to 0.",
            FieldFault.TooLarge => $"Ensure this value is less than or equal to {LikesRule.Max}.",
            _ => NotInteger,
        };
}
