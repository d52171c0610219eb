using Admin.Importing.Fields;
using MimeKit;
using ProductPlatform.Catalogue;

namespace Admin.Application.Users;

/// <summary>The names and the email address of a user, as they were entered.</summary>
public sealed record UserDetails(string? UserName, string? Name, string? Email)
{
    /// <summary>
    /// Adds the errors, and returns the values to store. Checks only changed values, because an imported user can have a name or address
    /// that is invalid for new ones.
    /// </summary>
    internal UserDetails Check(InputErrors errors, User? stored = null)
    {
        var userName = Check("username", T("User name"), UserName, User.NameLength, stored?.UserName);
        var name = Check("name", T("Name"), Name, User.NameLength, stored?.Name);
        var email = Check("email", T("Email address"), Email, User.EmailLength, stored?.Email);
        if (!errors.Has("email") && (stored is null || email != stored.Email))
        {
            email = PastedText.Clean(email!);
            if (!IsEmailAddress(email))
                errors.Add("email", T("Enter a valid email address."));
        }

        return new UserDetails(userName, name, email);

        string? Check(string field, string label, string? value, int limit, string? saved) =>
            stored is not null && FieldErrors.IsSame(value, saved) ? saved : errors.CheckText(field, label, value, limit);
    }

    internal List<AuditText> ApplyTo(User user)
    {
        List<AuditText> changes = [];
        if (this != new UserDetails(user.UserName, user.Name, user.Email))
            changes.Add(AuditPhrase.Was.With(AuditText.FromList(user.UserName ?? "", user.Name, user.Email ?? "")));

        user.UserName = UserName;
        user.Name = Name!;
        user.Email = Email;
        return changes;
    }

    /// <summary>The library that sends the mails decides. Its constructor accepts only an address without a name.</summary>
    private static bool IsEmailAddress(string text)
    {
        try
        {
            return !text.Any(char.IsWhiteSpace) && new MailboxAddress(name: null, text).Domain.Length > 0;
        }
        catch (ParseException)
        {
            return false;
        }
    }
}
