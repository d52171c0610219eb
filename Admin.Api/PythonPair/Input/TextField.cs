namespace Admin.Api.PythonPair.Input;

/// <summary>A required, trimmed text of a bounded length.</summary>
internal static class TextField
{
    internal static string Read(FieldValue value, out FieldFault[] faults, int maxLength = Product.MaxTextLength)
    {
        var text = PythonText.Strip(value.Text);
        faults = value.Kind switch
        {
            FieldKind.Missing => [FieldFault.Missing],
            FieldKind.Null => [FieldFault.Null],
            FieldKind.Other => [FieldFault.NotText],
            _ when text.Length == 0 => [FieldFault.Blank],
            _ => [.. Check(text, maxLength)],
        };
        return text;
    }

    private static IEnumerable<FieldFault> Check(string text, int maxLength)
    {
        if (PythonText.Length(text) > maxLength)
            yield return FieldFault.TooLong;
        if (text.Contains('\0'))
            yield return FieldFault.NullCharacter;
        if (PythonText.LoneSurrogate(text) is not null)
            yield return FieldFault.LoneSurrogate;
    }
}
