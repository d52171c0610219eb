using System.Text;

namespace ProductPlatform.Catalogue;

/// <summary>
/// Writes an accented letter as one character (NFC), or as a letter and an accent (NFD). Unlike <see cref="string.Normalize()"/>, it
/// accepts any text: a lone surrogate becomes U+FFFD, and U+FFFE is kept. Stored password hashes depend on both rules.
/// </summary>
public static class CanonicalForm
{
    private const char Noncharacter = '\uFFFE';

    public static string Compose(string text) => Normalize(text, NormalizationForm.FormC);

    public static string Decompose(string text) => Normalize(text, NormalizationForm.FormD);

    private static string Normalize(string text, NormalizationForm form)
    {
        var hasSurrogates = text.AsSpan().ContainsAnyInRange('\uD800', '\uDFFF');
        var valid = hasSurrogates ? Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text)) : text;
        return valid.Contains(Noncharacter, StringComparison.Ordinal)
            ? string.Join(Noncharacter, valid.Split(Noncharacter).Select(part => part.Normalize(form)))
            : valid.Normalize(form);
    }
}
