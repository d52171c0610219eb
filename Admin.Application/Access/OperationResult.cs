namespace Admin.Application.Access;

/// <summary>What an operation has saved, or why it has saved nothing.</summary>
/// <param name="Value">Null if nothing was saved. If there are no errors either, the subject is gone or the caller has cancelled.</param>
public sealed record OperationResult<T>(T? Value, InputErrors Errors)
    where T : class
{
    internal static OperationResult<T> Nothing => new(null, new InputErrors());

    public static implicit operator OperationResult<T>(T value) => new(value, new InputErrors());

    public static implicit operator OperationResult<T>(InputErrors errors) => new(null, errors);
}

internal static class IdentityResults
{
    /// <summary>The code of an error is the name of its field.</summary>
    internal static InputErrors ToErrors(this IdentityResult result)
    {
        var errors = new InputErrors();
        errors.AddRange(result.Errors);
        return errors;
    }

    /// <param name="value">What was saved if the result is a success.</param>
    internal static OperationResult<T> With<T>(this IdentityResult result, T? value)
        where T : class => new(result.Succeeded ? value : null, result.ToErrors());

    internal static void AddRange(this InputErrors errors, IEnumerable<IdentityError> found)
    {
        foreach (var error in found)
            errors.Add(error.Code.ToLowerInvariant(), T(error.Description));
    }

    /// <param name="field">Empty for a general error.</param>
    internal static IdentityResult Refuse(string field, string message) =>
        IdentityResult.Failed(new IdentityError { Code = field, Description = message });
}
