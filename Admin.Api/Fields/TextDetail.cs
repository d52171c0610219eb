using ProductPlatform.Catalogue;

namespace Admin.Api.Fields;

/// <summary>An optional text. A field without rules of its own is an instance of this class.</summary>
/// <param name="englishLabel">The label, marked with <c>Translatable</c>.</param>
internal class TextDetail(DetailRule rule, string englishLabel) : DetailField
{
    internal override string Name => rule.Name;

    internal override string Label => T(englishLabel);

    internal override Vocabulary Headings { get; } = new(rule.Name);

    internal int MaxLength => rule.MaxLength;

    internal override string Format(ProductContent content) => rule.Read(content.Details) ?? "";

    internal override ProductContent Copy(ProductContent source, ProductContent target) => rule.Write(target, rule.Read(source.Details));

    internal override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
    {
        var value = TextRule.Clean(text);
        if (value is not null)
            errors.AddRange(FieldErrors.ForText(rule, label, value));
        return rule.Write(content, value);
    }
}
