using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Application.Products.Bulk;

public enum AttributeAction
{
    Set,
    Add,

    /// <summary>Removes the given values, or all of them if none is given.</summary>
    Remove,
}

/// <summary>A change of one attribute of many products.</summary>
public sealed record AttributeChange(AttributeAction Action, ProductAttribute Attribute)
{
    public const string NameField = "attributeName";
    public const string ValuesField = "attributeValues";

    /// <summary>Returns null if both texts are blank.</summary>
    public static AttributeChange? Parse(AttributeAction action, string name, string values, AttributeDirectory used) =>
        used.Respell(new ProductAttribute(name, AttributeTexts.Split(values))) is not { Name: "", Values: [] } and var attribute
            ? new AttributeChange(action, attribute)
            : null;

    public ProductAttributes ApplyTo(ProductAttributes attributes)
    {
        var own = attributes.GetValues(Attribute.Name);
        IEnumerable<string> values = Action switch
        {
            AttributeAction.Set => Attribute.Values,
            AttributeAction.Add => own.Concat(Attribute.Values),
            _ when Attribute.Values.Count == 0 => [],
            _ => own.ExceptBy(Attribute.Values.Select(Category.GetKey), Category.GetKey),
        };
        return attributes.With(attributes.Find(Attribute.Name)?.Name ?? Attribute.Name, values);
    }

    internal void Check(InputErrors errors)
    {
        if (AttributeRules.Check(Attribute) is { } fault)
            errors.Add(AttributeRules.CheckName(Attribute.Name) is null ? ValuesField : NameField, AttributeField.Describe(fault));
        else if (Attribute.Values.Count == 0 && Action != AttributeAction.Remove)
            errors.Add(ValuesField, T("Enter a value, or clear the name."));
    }
}
