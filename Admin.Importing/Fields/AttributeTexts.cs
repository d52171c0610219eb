using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>The values of one attribute in a form.</summary>
/// <param name="Input">The name of the input, under which errors are reported.</param>
/// <param name="Shown">The saved text with which the user began; null if the form doesn't say.</param>
public sealed record TypedAttribute(string Input, string Name, string Text, string? Shown = null);

/// <summary>
/// Reads and writes the values of an attribute as one line. Semicolons separate them, because sizes such as "1,5 m" have commas. A semicolon
/// inside a value is doubled.
/// </summary>
public static class AttributeTexts
{
    public const char Separator = ';';

    public static string Join(IEnumerable<string> values) =>
        string.Join("; ", values.Select(value => value.Replace(";", ";;", StringComparison.Ordinal)));

    public static List<string> Split(string text)
    {
        List<StringBuilder> values = [new()];
        for (var index = 0; index < text.Length; index++)
        {
            if (text[index] != Separator)
                values[^1].Append(text[index]);
            else if (text.AsSpan(index) is [_, Separator, ..])
                values[^1].Append(text[++index]);
            else
                values.Add(new StringBuilder());
        }

        return [.. values.Select(value => UnicodeText.Trim(value.ToString())).Where(value => value.Length > 0)];
    }

    /// <summary>Reads the cell of a spreadsheet, where a line break also ends a value.</summary>
    public static List<string> SplitCell(string text) => [.. text.Split('\r', '\n').SelectMany(Split)];

    /// <summary>Gives a name and its values the spellings that the shop uses.</summary>
    /// <param name="corrected">The values that the user has seen. Another spelling of one of them is a correction, and stays.</param>
    public static ProductAttribute Respell(this AttributeDirectory used, ProductAttribute typed, params IEnumerable<string> corrected)
    {
        var name = UnicodeText.Trim(typed.Name);
        var known = used.Find(name);
        var kept = corrected.Select(Category.GetKey).ToHashSet();
        var values = typed.Values.Select(value => kept.Contains(Category.GetKey(value)) ? value : known?.FindValue(value)?.Text ?? value);
        return new ProductAttribute(known?.Name.Text ?? name, [.. values.DistinctBy(Category.GetKey)]);
    }

    /// <summary>Adds the changed attributes to the edit of a form. Inputs with equal names add up. With errors, the edit must not be saved.</summary>
    /// <param name="edit">Has the stored attributes.</param>
    /// <param name="errors">Gets the errors by their inputs, and those of all attributes together under an empty name.</param>
    public static FormEdit AddAttributes(
        this FormEdit edit,
        IEnumerable<TypedAttribute> inputs,
        AttributeDirectory used,
        Dictionary<string, string[]> errors
    )
    {
        var stored = edit.Shown.Details.Attributes;
        var shown = stored;
        var typed = stored;
        var isValid = true;
        foreach (var same in inputs.GroupBy(input => Category.GetKey(UnicodeText.Trim(input.Name))))
        {
            var name = UnicodeText.Trim(same.First().Name);
            var before = same.First().Shown is { } text ? Split(text) : stored.GetValues(name);
            var values = same.SelectMany(input => Split(input.Text)).ToList();
            if (values.SequenceEqual(before))
                continue;

            var attribute = used.Respell(new ProductAttribute(name, values), before);
            if (AttributeRules.Check(attribute) is { } fault)
            {
                errors[same.Last().Input] = [AttributeField.Describe(fault)];
                isValid = false;
            }

            name = stored.Find(name)?.Name ?? attribute.Name;
            shown = shown.With(name, before);
            typed = typed.With(name, attribute.Values);
        }

        var result = new FormEdit(ProductMembers.Attributes.Write(edit.Shown, shown), ProductMembers.Attributes.Write(edit.Typed, typed));
        if (isValid && AttributeRules.Check(result.ApplyTo(edit.Shown).Details.Attributes) is { } excess)
            errors[""] = [AttributeField.Describe(excess)];
        return result;
    }
}
