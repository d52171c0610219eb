using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Application.Access;

/// <summary>The translated reasons for which an operation has refused its input. The field of a general error is empty.</summary>
public sealed class InputErrors
{
    private readonly List<(string Field, string Message)> _errors = [];

    public IReadOnlyList<(string Field, string Message)> All => _errors;

    public bool IsEmpty => _errors.Count == 0;

    public bool Has(string field) => _errors.Exists(error => error.Field == field);

    public InputErrors Add(string field, string message)
    {
        _errors.Add((field, message));
        return this;
    }

    /// <summary>Adds the error of a required text, and returns the text without surrounding white space.</summary>
    public string? CheckText(string field, string label, string? value, int limit, bool countsCodePoints = false)
    {
        value = value?.Trim();
        if (string.IsNullOrEmpty(value))
            Add(field, FieldErrors.Missing(label));
        else if (countsCodePoints && UnicodeText.Length(value) > limit)
            Add(field, FieldErrors.TooLong(label, UnicodeText.Length(value), limit));
        else if (!countsCodePoints && value.Length > limit)
            Add(field, FieldErrors.TooManyCodeUnits(label, value, limit));
        else if (value.Any(char.IsControl))
            Add(field, FieldErrors.Unprintable(label));
        return value;
    }
}
