namespace Admin.Api.PythonPair.Input;

/// <summary>The reason why the value of a field is invalid. The API and the dashboard have different messages for it.</summary>
internal enum FieldFault
{
    Missing,
    Null,
    NotText,
    Blank,
    TooLong,
    NullCharacter,
    LoneSurrogate,
    NotInteger,
    TooManyCharacters,
    Negative,
    TooLarge,
    NotBoolean,
}

internal static class FieldFaults
{
    /// <summary>Returns the message of the API. Clients can depend on these texts, which are those of Django REST framework.</summary>
    internal static string ToMessage(this FieldFault fault, FieldValue value) =>
        fault switch
        {
            FieldFault.Missing => "This field is required.",
            FieldFault.Null => "This field may not be null.",
            FieldFault.NotText => "Not a valid string.",
            FieldFault.Blank => "This field may not be blank.",
            FieldFault.TooLong => $"Ensure this field has no more than {Product.MaxTextLength} characters.",
            FieldFault.NullCharacter => "Null characters are not allowed.",
            FieldFault.LoneSurrogate => $"Surrogate characters are not allowed: U+{(int)PythonText.LoneSurrogate(value.Text)!:X}.",
            FieldFault.NotInteger => "A valid integer is required.",
            FieldFault.TooManyCharacters => "String value too large.",
            FieldFault.Negative => "Ensure this value is greater than or equal to 0.",
            FieldFault.TooLarge => $"Ensure this value is less than or equal to {uint.MaxValue}.",
            _ => "Must be a valid boolean.",
        };
}
