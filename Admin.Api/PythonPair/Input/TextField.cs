using ProductPlatform.Catalogue;

namespace Admin.Api.PythonPair.Input;

/// <summary>A required text. As in Django, it is trimmed, but keeps its kind of line breaks.</summary>
internal static class TextField
{
    internal static string Read(FieldValue value, TextRule rule, out string[] errors)
    {
        var text = UnicodeText.Trim(value.Text);
        errors = value.Kind switch
        {
            FieldKind.Missing => [DjangoMessages.Missing],
            FieldKind.Null => [DjangoMessages.Null],
            FieldKind.Other => [DjangoMessages.NotText],
            _ when text.Length == 0 => [DjangoMessages.Blank],
            _ => [.. rule.Check(text).Select(fault => DjangoMessages.ForText(fault, rule, text))],
        };
        return text;
    }
}
