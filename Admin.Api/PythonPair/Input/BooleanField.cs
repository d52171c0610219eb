namespace Admin.Api.PythonPair.Input;

/// <summary>A required Boolean value: <c>true</c> or <c>false</c>, also as text, because forms and queries have only text.</summary>
internal static class BooleanField
{
    internal static bool? Read(FieldValue value, out FieldFault[] faults)
    {
        var result = Parse(value.Text);
        faults = value.Kind switch
        {
            FieldKind.Missing => [FieldFault.Missing],
            FieldKind.Null => [FieldFault.Null],
            _ when result is null => [FieldFault.NotBoolean],
            _ => [],
        };
        return result;
    }

    internal static bool? Parse(string? text) => bool.TryParse(text, out var value) ? value : null;
}
