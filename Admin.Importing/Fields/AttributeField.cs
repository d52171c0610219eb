using Admin.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>One attribute, whose values are one text. Fields whose names are equal as categories are count as equal.</summary>
public sealed class AttributeField(string attribute) : ContentField
{
    /// <summary>Begins the heading in an export.</summary>
    public const string Prefix = "attribute:";

    private readonly string _key = ProductPlatform.Catalogue.Category.GetKey(attribute);

    /// <summary>The name of the attribute.</summary>
    public string Attribute => attribute;

    public override string Name => Prefix + attribute;

    public override string Label => attribute;

    public override Vocabulary Headings { get; } = new();

    /// <summary>Returns null if the text doesn't begin with <see cref="Prefix"/>.</summary>
    public static AttributeField? FromName(string name) =>
        name.StartsWith(Prefix, StringComparison.OrdinalIgnoreCase) ? new AttributeField(UnicodeText.Trim(name[Prefix.Length..])) : null;

    /// <summary>Returns a rule in the language of the user.</summary>
    public static string Describe(AttributeFault fault) =>
        fault switch
        {
            AttributeFault.MissingName => T("Enter the name of the attribute."),
            AttributeFault.LongName => T("The name of an attribute can have up to {0} characters.", AttributeRules.MaxNameLength),
            AttributeFault.ColonInName => T("The name of an attribute can't contain a colon."),
            AttributeFault.LongValue => T("A value can have up to {0} characters.", AttributeRules.MaxValueLength),
            AttributeFault.ControlCharacter => T("An attribute can't contain tabs or other control characters."),
            AttributeFault.TooManyValues => T("An attribute can have up to {0} values.", AttributeRules.MaxValues),
            AttributeFault.TooManyNames => T("A product can have up to {0} attributes.", AttributeRules.MaxNames),
            _ => T("The attributes of a product can have up to {0} characters together.", Numbers.Format(AttributeRules.MaxLength)),
        };

    public override string Format(ProductContent content) => AttributeTexts.Join(content.Details.Attributes.GetValues(attribute));

    /// <summary>Checks only this attribute. The limits of all together need <see cref="AttributeRules"/>.</summary>
    public override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
    {
        var attributes = content.Details.Attributes.With(attribute, AttributeTexts.SplitCell(text));
        if (attributes.Find(attribute) is { } typed && AttributeRules.Check(typed) is { } fault)
            errors.Add(T("{0}: {1}", label, Describe(fault)));
        return ProductMembers.Attributes.Write(content, attributes);
    }

    public override ProductContent Copy(ProductContent source, ProductContent target) =>
        ProductMembers.Attributes.GetPart(attribute).Copy(source, target);

    public override bool Equals(object? obj) => obj is AttributeField other && _key == other._key;

    public override int GetHashCode() => _key.GetHashCode(StringComparison.Ordinal);
}
