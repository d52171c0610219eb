using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>A field of <see cref="ProductContent"/>. Forms, the history, the conflict page, the import and the export use its rules.</summary>
public abstract class ContentField : ProductField
{
    /// <summary>Returns the value as the user reads and types it; empty if the product has none.</summary>
    public abstract string Format(ProductContent content);

    /// <summary>Returns the content with the typed value, and adds the reasons for which the value isn't valid.</summary>
    /// <param name="label">The name of the field in the errors.</param>
    public abstract ProductContent Parse(string text, ProductContent content, string label, List<string> errors);

    /// <summary>Returns <paramref name="target"/> with the value that this field has in <paramref name="source"/>.</summary>
    public abstract ProductContent Copy(ProductContent source, ProductContent target);

    public override object Export(ProductSnapshot product) => Format(product.Content);

    /// <summary>Returns a required text as it is stored, and adds its errors.</summary>
    protected static string ParseRequired(string input, TextRule rule, string label, List<string> errors)
    {
        var text = TextRule.Clean(input);
        errors.AddRange(text is null ? [FieldErrors.Missing(label)] : FieldErrors.ForText(rule, label, text));
        return text ?? "";
    }
}

/// <summary>An optional field. Its name, label and rule are those of its declaration in <see cref="ProductMembers"/>.</summary>
public abstract class DetailField(DetailMember member) : ContentField
{
    internal DetailMember Member => member;

    public override string Name => member.Name;

    public override string Label => T(member.Label);

    public override Vocabulary Headings { get; } = new(member.Name, member.Label);

    public override Vocabulary LikelyHeadings => new(Label);

    public override ProductContent Copy(ProductContent source, ProductContent target) => member.Copy(source, target);
}
