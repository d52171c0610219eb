using Admin.Api.PythonPair.Input;
using ProductPlatform.Catalogue;

namespace Admin.Api.Fields;

/// <summary>An optional text. A field without rules of its own is an instance of this class.</summary>
/// <param name="englishLabel">The label, marked with <c>Translatable</c>.</param>
internal class TextDetail(
    string name,
    string englishLabel,
    int maxLength,
    Func<ProductDetails, string?> read,
    Func<ProductDetails, string?, ProductDetails> write
) : DetailField
{
    internal override string Name => name;

    internal override string Label => T(englishLabel);

    internal override Vocabulary Headings { get; } = new(name.ToLowerInvariant());

    internal int MaxLength => maxLength;

    internal override string Format(ProductContent content) => read(content.Details) ?? "";

    internal override ProductContent Copy(ProductContent source, ProductContent target) =>
        target with
        {
            Details = write(target.Details, read(source.Details)),
        };

    internal override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
    {
        // Browsers send a line break as two characters.
        var typed = PythonText.Strip(text.Replace("\r\n", "\n", StringComparison.Ordinal));
        var value = typed.Length == 0 ? null : CheckText(typed, maxLength, label, errors);
        return content with { Details = write(content.Details, value) };
    }
}
