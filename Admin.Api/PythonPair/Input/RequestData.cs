namespace Admin.Api.PythonPair.Input;

/// <summary>The fields of a request body of any supported media type.</summary>
/// <param name="Fields">The values by name. If a name occurs twice, the last value is used.</param>
/// <param name="IsForm">Whether the body is a form. A form can't omit a value, so an empty optional value counts as missing.</param>
/// <param name="Error">The error message if the body is not an object, for example a list or a number.</param>
internal sealed record RequestData(IReadOnlyDictionary<string, FieldValue> Fields, bool IsForm = false, string? Error = null)
{
    internal static readonly RequestData Empty = new(new Dictionary<string, FieldValue>());

    internal FieldValue this[string name] => Fields.GetValueOrDefault(name, FieldValue.Missing);
}

/// <summary>An unvalidated value of a field in a request.</summary>
internal readonly record struct FieldValue(FieldKind Kind, string Text = "")
{
    internal static readonly FieldValue Missing = new(FieldKind.Missing);

    internal static readonly FieldValue Null = new(FieldKind.Null);

    /// <summary>A Boolean value, a list, an object or a file. Only a Boolean value has a text.</summary>
    internal static readonly FieldValue Other = new(FieldKind.Other);
}

internal enum FieldKind
{
    Missing,
    Null,
    Text,
    Number,
    Other,
}
