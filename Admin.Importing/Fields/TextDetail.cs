using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>An optional text. A field without rules of its own is an instance of this class.</summary>
/// <param name="englishLabel">The label, marked with <c>Translatable</c>.</param>
public class TextDetail(DetailRule rule, string englishLabel) : DetailField
{
    public override string Name => rule.Name;

    public override string Label => T(englishLabel);

    public override Vocabulary Headings { get; } = new(rule.Name);

    public int MaxLength => rule.MaxLength;

    public override string Format(ProductContent content) => rule.Read(content.Details) ?? "";

    public override ProductContent Copy(ProductContent source, ProductContent target) => rule.Write(target, rule.Read(source.Details));

    public override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
    {
        var value = TextRule.Clean(text);
        if (value is not null)
            errors.AddRange(FieldErrors.ForText(rule, label, value));
        return rule.Write(content, value);
    }
}
