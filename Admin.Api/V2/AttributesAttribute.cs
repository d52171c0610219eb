using System.ComponentModel.DataAnnotations;
using ProductPlatform.Catalogue;

namespace Admin.Api.V2;

/// <summary>Checks the member <c>attributes</c> of a request.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class AttributesAttribute : ValidationAttribute
{
    internal static ProductAttributes Read(Dictionary<string, string[]?>? members) =>
        ProductAttributes.From(
            (members ?? []).Select(member => new ProductAttribute(member.Key, [.. (member.Value ?? []).OfType<string>()]))
        );

    protected override ValidationResult? IsValid(object? value, ValidationContext validationContext)
    {
        var members = (Dictionary<string, string[]?>?)value;
        var error =
            members?.Values.Any(values => values?.Any(string.IsNullOrWhiteSpace) == true) == true
                ? "A value can't be empty. To remove a name, send null instead of its list."
            : AttributeRules.Check(Read(members)) is { } fault ? AttributeRules.Describe(fault)
            : null;
        return error is null ? ValidationResult.Success : new ValidationResult(error, [validationContext.MemberName!]);
    }
}
