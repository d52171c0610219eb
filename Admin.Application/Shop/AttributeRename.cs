using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Application.Shop;

/// <summary>Replaces the name of an attribute, or one of its values, in a product. A text that the product already has is merged.</summary>
/// <param name="Value">Null to replace the name.</param>
/// <param name="Replacements">The new name, or the new values. Without any, the name or the value is removed.</param>
public sealed record AttributeRename(string Name, string? Value, IReadOnlyList<string> Replacements)
{
    /// <summary>Null unless the attribute gets another name.</summary>
    public string? NewName => Value is null && Replacements is [var name] ? name : null;

    /// <summary>Reads the new text. It joins the spelling of another name or value, and corrects that of the renamed one.</summary>
    public static AttributeRename Parse(string name, string? value, string typed, AttributeDirectory used, InputErrors errors)
    {
        if (value is null)
        {
            var newName = UnicodeText.Trim(typed);
            if (AttributeRules.CheckName(newName) is { } nameFault)
                errors.Add("to", AttributeField.Describe(nameFault));
            var isCorrection = Category.GetKey(newName) == Category.GetKey(name);
            return new AttributeRename(name, value, [isCorrection ? newName : used.Find(newName)?.Name.Text ?? newName]);
        }

        var attribute = used.Respell(new ProductAttribute(name, AttributeTexts.Split(typed)), value);
        if (attribute.Values.Count == 0)
            errors.Add("to", FieldErrors.Missing(T("New value")));
        else if (AttributeRules.Check(attribute) is { } fault)
            errors.Add("to", AttributeField.Describe(fault));
        return new AttributeRename(name, value, attribute.Values);
    }

    /// <summary>Whether the new text is that of another name, or of another value of this name.</summary>
    public bool IsMerge(AttributeDirectory used) =>
        Replacements is [var text]
        && Category.GetKey(text) != Category.GetKey(Value ?? Name)
        && (Value is null ? used.Find(text)?.Name : used.Find(Name)?.FindValue(text)) is not null;

    /// <summary>The result can exceed the limits.</summary>
    public ProductAttributes ApplyTo(ProductAttributes attributes)
    {
        if (attributes.Find(Name) is not { } old)
            return attributes;
        if (Value is not null)
        {
            return attributes.With(
                old.Name,
                old.Values.SelectMany(value => Category.GetKey(value) == Category.GetKey(Value) ? Replacements : [value])
            );
        }

        var others = attributes.With(Name);
        return NewName is { } name ? others.With(name, [.. others.GetValues(name), .. old.Values]) : others;
    }
}
