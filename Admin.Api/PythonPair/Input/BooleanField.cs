namespace Admin.Api.PythonPair.Input;

/// <summary>A required Boolean value: <c>true</c> or <c>false</c>, also as text, because forms and queries have only text.</summary>
internal static class BooleanField
{
    internal static bool? Read(FieldValue value, out string[] errors)
    {
        var result = Parse(value.Text);
        errors = value.Kind switch
        {
            FieldKind.Missing => [DjangoMessages.Missing],
            FieldKind.Null => [DjangoMessages.Null],
            _ when result is null => [DjangoMessages.NotBoolean],
            _ => [],
        };
        return result;
    }

    internal static bool? Parse(string? text) => bool.TryParse(text, out var value) ? value : null;
}
