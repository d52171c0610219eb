using ProductPlatform.Catalogue;

namespace Admin.Api.PythonPair.Input;

/// <summary>The optional number of initial likes, as a JSON number or as text.</summary>
internal static class CountField
{
    private const int MaxTextLength = 1000;

    internal static ulong Read(FieldValue value, bool isForm, out string[] errors)
    {
        var likes = LikesRule.Parse(value.Text, out var fault);
        errors = value.Kind switch
        {
            FieldKind.Missing => [],
            FieldKind.Null => [DjangoMessages.Null],
            FieldKind.Text when isForm && value.Text.Length == 0 => [],
            FieldKind.Text when UnicodeText.Length(value.Text) > MaxTextLength => [DjangoMessages.NumberTooLong],
            _ when fault is { } known => [DjangoMessages.ForLikes(known)],
            _ => [],
        };
        return likes;
    }
}
