using System.Text;
using CsCheck;

namespace ProductPlatform.Fixtures.Typing;

/// <summary>Generates words from whole alphabets, and the forms in which keyboards and programs write them.</summary>
internal static class Words
{
    internal const string English = "abcdefghijklmnopqrstuvwxyz";
    internal const string German = English + "äöüß";
    internal const string Digits = "0123456789";

    /// <summary>The small letters of languages that separate words with spaces.</summary>
    internal static readonly Gen<string> Alphabet = Gen.OneOf(
        English,
        German,
        English + "àâæçéèêëîïôœùûüÿ",
        English + "áéíñóúü",
        English + "åäæöøðþ",
        English + "ąćęłńóśźż",
        English + "áčďéěíňóřšťúůýž",
        English + "çğıöşü",
        English + "ăâđêôơưạảấầẩẫậắằẳẵặẹẻẽếềểễệỉịọỏốồổỗộớờởỡợụủứừửữựỳỵỷỹ",
        "αβγδεζηθικλμνξοπρστυφχψωάέήίόύώ",
        "абвгдеёжзийклмнопрстуфхцчшщъыьэюяєіїґ"
    );

    internal static readonly Gen<string> Any = Alphabet.SelectMany(alphabet => From(alphabet));

    internal static Gen<string> From(string alphabet, int minLength = 2, int maxLength = 10) =>
        Gen.String[Gen.Char[alphabet], minLength, maxLength];

    internal static Gen<string> Joined(this Gen<string> words, string separator, int minCount, int maxCount) =>
        words.Array[minCount, maxCount].Select(parts => string.Join(separator, parts));

    /// <summary>Unchanged, in capitals, or with the first capital that the keyboard of a phone adds.</summary>
    internal static Gen<string> InAnyCase(this Gen<string> texts) =>
        texts.SelectMany(text => Gen.OneOf(text, text.ToUpperInvariant(), char.ToUpperInvariant(text[0]) + text[1..]));

    /// <summary>Composed, or decomposed as in file names of macOS and in text that is copied from a PDF file.</summary>
    internal static Gen<string> InAnyForm(this Gen<string> texts) =>
        Gen.Select(texts, Gen.OneOf(NormalizationForm.FormC, NormalizationForm.FormD), (text, form) => text.Normalize(form));

    /// <summary>Unchanged, or between the invisible marks that contact apps, messengers and web pages copy with a text.</summary>
    internal static Gen<string> Pasted(this Gen<string> texts) =>
        from text in texts
        from marks in Gen.OneOf("|", "|", "\u202D|\u202C", "\u202A|\u202C", "\u200E|", "|\u200F", "\u2068|\u2069", "|\u200B", "\uFEFF|")
        select marks.Replace("|", text, StringComparison.Ordinal);

    /// <summary>Unchanged, or with the hyphens and spaces at which a line doesn't break.</summary>
    internal static Gen<string> Typeset(this Gen<string> texts) =>
        texts.SelectMany(text => Gen.OneOf(text, text.Replace('-', '\u2011').Replace(' ', '\u00A0')));

    /// <summary>In any case and form, and typed or pasted.</summary>
    internal static Gen<string> AsEntered(this Gen<string> texts) => texts.InAnyCase().InAnyForm().Pasted();

    /// <summary>Pairs each text, as the expected value of a property, with one of the ways to enter it.</summary>
    internal static Gen<(string Meant, string Entered)> With(this Gen<string> texts, Func<Gen<string>, Gen<string>> enter) =>
        from meant in texts
        from entered in enter(Gen.Const(meant))
        select (meant, entered);
}
