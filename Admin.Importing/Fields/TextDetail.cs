using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>An optional text. A field without rules of its own is an instance of this class.</summary>
public class TextDetail(TextMember member) : DetailField(member)
{
    private readonly TextMember _member = member;

    public int MaxLength => _member.Rule.MaxLength;

    public override string Format(ProductContent content) => _member.Read(content) ?? "";

    public override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
    {
        var value = TextRule.Clean(text);
        if (value is not null)
            errors.AddRange(FieldErrors.ForText(_member.Rule, label, value));
        return _member.Write(content, value);
    }
}
