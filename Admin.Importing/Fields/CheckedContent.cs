using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>A product's content after the user's input.</summary>
/// <param name="Errors">The errors by the names of the fields. With errors, the content must not be saved.</param>
public sealed record CheckedContent(ProductContent Content, Dictionary<string, string[]> Errors)
{
    public IEnumerable<string> AllErrors => Errors.SelectMany(errors => errors.Value);

    /// <summary>Checks a content that a page has put together.</summary>
    public static CheckedContent From(ProductContent content, ProductContent? stored)
    {
        var (parsed, errors) = Parse(ProductField.Content.ToDictionary(field => field, field => field.Format(content)), stored);
        var attributes = content.Details.Attributes;
        if (!attributes.Equals(parsed.Details.Attributes) && AttributeRules.Check(attributes) is { } fault)
            errors[ProductMembers.Attributes.Name] = [AttributeField.Describe(fault)];
        return new CheckedContent(ProductMembers.Attributes.Copy(content, parsed), errors);
    }

    /// <param name="texts">The typed values. Other fields keep their stored values.</param>
    /// <param name="stored">Null for a new product. Unchanged values are accepted: an imported product can lack a picture.</param>
    public static CheckedContent Parse(IReadOnlyDictionary<ContentField, string> texts, ProductContent? stored)
    {
        var content = stored ?? ProductContent.Empty;
        Dictionary<string, string[]> errors = [];
        foreach (var (field, text) in texts)
        {
            if (stored is not null && text == field.Format(stored))
                continue;

            List<string> found = [];
            var parsed = field.Parse(text, content, field.Label, found);
            if (found.Count > 0)
            {
                if (stored is not null && FieldErrors.IsSame(text, field.Format(stored)))
                    continue;

                errors[field.Name] = [.. found];
            }

            content = parsed;
        }

        return new CheckedContent(content, errors);
    }
}
