using ProductPlatform.Catalogue;

namespace Admin.Api.PythonPair.Input;

/// <summary>The optional number of initial likes, as a JSON number or as text.</summary>
internal static class CountField
{
    internal static ulong Read(FieldValue value, bool isForm, out string[] errors)
    {
        var likes = LikesRule.Parse(value.Text, out var fault);
        errors = value.Kind switch
        {
            FieldKind.Missing => [],
            FieldKind.Null => [DjangoMessages.Null],
            FieldKind.Text when isForm && value.Text.Length == 0 => [],
            _ when fault is { } known => [DjangoMessages.ForLikes(known)],
            _ => [],
        };
        return likes;
    }
}
