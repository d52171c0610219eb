using Admin.Importing.Fields;

namespace Admin.Application.Users;

/// <summary>A new password, which the user enters twice.</summary>
public sealed class NewPassword
{
    /// <summary>The longest password that is hashed. Longer ones would keep the processors busy.</summary>
    internal const int MaxLength = 4096;

    public string? Password { get; set; }
    public string? Again { get; set; }

    public bool IsEmpty => string.IsNullOrEmpty(Password) && string.IsNullOrEmpty(Again);

    /// <summary>Adds the errors, and returns the password; null if there are any errors, including earlier ones.</summary>
    internal string? Check(InputErrors errors)
    {
        if (string.IsNullOrEmpty(Password))
            errors.Add("password", FieldErrors.Missing(T("New password")));
        else if (Password.Length > MaxLength)
            errors.Add("password", FieldErrors.TooLong(T("New password"), Password.Length, MaxLength));
        if (Password != Again)
            errors.Add("again", T("The two passwords are different."));
        return errors.IsEmpty ? Password : null;
    }
}
