using System.ComponentModel.DataAnnotations;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Web.Versioned;

/// <summary>Validates a text with a <see cref="TextRule"/>. The base class only puts the length into the OpenAPI document.</summary>
[AttributeUsage(AttributeTargets.Property | AttributeTargets.Parameter)]
public sealed class TextAttribute : MaxLengthAttribute
{
    private readonly TextRule _rule;

    public TextAttribute(int length)
        : this(new TextRule(length)) { }

    /// <param name="productRule">The name of a member of <see cref="ProductMembers"/>.</param>
    public TextAttribute(string productRule)
        : this(ProductMembers.FindTextRule(productRule)) { }

    private TextAttribute(TextRule rule)
        : base(rule.MaxLength) => _rule = rule;

    protected override ValidationResult? IsValid(object? value, ValidationContext validationContext) =>
        value is string text && _rule.Check(text).ToList() is [var fault, ..]
            ? new ValidationResult(Describe(fault))
            : ValidationResult.Success;

    private string Describe(FieldFault fault) =>
        fault switch
        {
            FieldFault.TooLong => $"Use at most {Length} characters.",
            FieldFault.NullCharacter => "Remove the null characters.",
            FieldFault.NotLink => "Use an address that starts with https://, http://, mailto: or tel:.",
            _ => "Use only valid Unicode.",
        };
}
