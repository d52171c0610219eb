using Admin.Importing.Fields;
using Microsoft.AspNetCore.Mvc.ModelBinding;

namespace Admin.Api.Dashboard.Shared;

/// <summary>A new password, which the user enters twice. <c>_NewPassword</c> renders the fields.</summary>
internal sealed class NewPassword
{
    /// <summary>The longest password that is hashed. Longer ones would keep the processors busy.</summary>
    internal const int MaxLength = 4096;

    public string? Password { get; set; }
    public string? Again { get; set; }

    internal bool IsEmpty => string.IsNullOrEmpty(Password) && string.IsNullOrEmpty(Again);

    internal bool Check(ModelStateDictionary state)
    {
        if (string.IsNullOrEmpty(Password))
            state.AddModelError("password", FieldErrors.Missing(T("New password")));
        else if (Password.Length > MaxLength)
            state.AddModelError("password", FieldErrors.TooLong(T("New password"), Password.Length, MaxLength));
        if (Password != Again)
            state.AddModelError("again", T("The two passwords are different."));
        return state.IsValid;
    }
}

internal static class AccountResults
{
    /// <summary>Adds the errors to their fields. The code of an error is the name of its field.</summary>
    internal static bool Accept(this ModelStateDictionary state, IdentityResult result)
    {
        foreach (var error in result.Errors)
            state.AddModelError(error.Code.ToLowerInvariant(), T(error.Description));
        return result.Succeeded;
    }
}
