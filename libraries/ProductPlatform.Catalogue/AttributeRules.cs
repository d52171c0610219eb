namespace ProductPlatform.Catalogue;

public enum AttributeFault
{
    MissingName,
    LongName,
    ColonInName,
    LongValue,

    /// <summary>A name or a value has a control character, a line break or a lone surrogate.</summary>
    ControlCharacter,
    TooManyValues,
    TooManyNames,
    TooMuchText,
}

/// <summary>The limits of attributes. With them, the largest product fits into a message. Lengths are in Unicode code points.</summary>
public static class AttributeRules
{
    public const int MaxNames = 30;
    public const int MaxNameLength = 40;
    public const int MaxValues = 20;
    public const int MaxValueLength = 100;

    /// <summary>Of all names and values of a product together.</summary>
    public const int MaxLength = 2000;

    /// <summary>Returns null if a product can have these attributes.</summary>
    public static AttributeFault? Check(ProductAttributes attributes) =>
        attributes.Select(Check).FirstOrDefault(fault => fault is not null)
        ?? (
            attributes.Count > MaxNames ? AttributeFault.TooManyNames
            : attributes.Sum(attribute => attribute.Values.Prepend(attribute.Name).Sum(UnicodeText.Length)) > MaxLength
                ? AttributeFault.TooMuchText
            : null
        );

    public static AttributeFault? Check(ProductAttribute attribute) =>
        CheckName(attribute.Name)
        ?? attribute.Values.Select(CheckValue).FirstOrDefault(fault => fault is not null)
        ?? (attribute.Values.Count > MaxValues ? AttributeFault.TooManyValues : null);

    public static AttributeFault? CheckName(string name) =>
        name.Length == 0 ? AttributeFault.MissingName
        : UnicodeText.Length(name) > MaxNameLength ? AttributeFault.LongName
        : name.Contains(':', StringComparison.Ordinal) ? AttributeFault.ColonInName
        : CheckCharacters(name);

    public static AttributeFault? CheckValue(string value) =>
        UnicodeText.Length(value) > MaxValueLength ? AttributeFault.LongValue : CheckCharacters(value);

    /// <summary>Returns the rule in English, for programs.</summary>
    public static string Describe(AttributeFault fault) =>
        fault switch
        {
            AttributeFault.MissingName => "Each attribute needs a name.",
            AttributeFault.LongName => $"A name can have up to {MaxNameLength} characters.",
            AttributeFault.ColonInName => "A name can't contain a colon.",
            AttributeFault.LongValue => $"A value can have up to {MaxValueLength} characters.",
            AttributeFault.ControlCharacter => "Names and values can't contain line breaks or other control characters.",
            AttributeFault.TooManyValues => $"A name can have up to {MaxValues} values.",
            AttributeFault.TooManyNames => $"A product can have up to {MaxNames} attributes.",
            _ => $"The names and values of a product can have up to {MaxLength} characters together.",
        };

    private static AttributeFault? CheckCharacters(string text) =>
        text.Any(sign => char.IsControl(sign) || sign is '\u2028' or '\u2029') || UnicodeText.FindLoneSurrogate(text) is not null
            ? AttributeFault.ControlCharacter
            : null;
}

/// <summary>A change would give a product invalid attributes, for example too many together with those that it has.</summary>
public sealed class InvalidAttributesException(string title, AttributeFault fault) : Exception(AttributeRules.Describe(fault))
{
    /// <summary>The title of the product.</summary>
    public string Title => title;

    public AttributeFault Fault => fault;
}
