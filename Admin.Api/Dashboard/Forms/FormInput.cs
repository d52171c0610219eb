using Microsoft.AspNetCore.Mvc.ModelBinding;

namespace Admin.Api.Dashboard.Forms;

internal static class FormInput
{
    /// <summary>Shows the errors of an operation in the form. Returns whether there are none.</summary>
    internal static bool Accept(this ModelStateDictionary state, InputErrors errors)
    {
        foreach (var (field, message) in errors.All)
            state.AddModelError(field, message);
        return errors.IsEmpty;
    }

    /// <summary>Shows the errors of an operation in the form. Returns what it has saved; otherwise null.</summary>
    internal static TValue? Accept<TValue>(this ModelStateDictionary state, OperationResult<TValue> result)
        where TValue : class => state.Accept(result.Errors) ? result.Value : null;

    /// <inheritdoc cref="InputErrors.CheckText"/>
    internal static string? CheckText(
        this ModelStateDictionary state,
        string field,
        string label,
        string? value,
        int limit,
        bool countsCodePoints = false
    )
    {
        InputErrors errors = new();
        value = errors.CheckText(field, label, value, limit, countsCodePoints);
        state.Accept(errors);
        return value;
    }
}
