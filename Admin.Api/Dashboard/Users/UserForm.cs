using Admin.Importing.Fields;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using MimeKit;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Users;

internal sealed class UserForm
{
    public string? Username { get; set; }
    public string? Name { get; set; }
    public string? Email { get; set; }

    internal static UserForm From(User user) =>
        new()
        {
            Username = user.UserName ?? "",
            Name = user.Name,
            Email = user.Email,
        };

    internal static SavedField[] ListSaved(User user) =>
        [
            SavedField.Line("username", T("User name"), user.UserName),
            SavedField.Line("name", T("Name"), user.Name),
            SavedField.Line("email", T("Email address"), user.Email),
        ];

    internal void Merge(FormMerge merge)
    {
        Username = merge.GetText("username", Username);
        Name = merge.GetText("name", Name);
        Email = merge.GetText("email", Email);
    }

    /// <summary>Checks only changed values, because an imported user can have a name or address that is invalid for new ones.</summary>
    internal bool Check(ModelStateDictionary state, User? stored = null)
    {
        Username = Check("username", T("User name"), Username, User.NameLength, user => user.UserName);
        Name = Check("name", T("Name"), Name, User.NameLength, user => user.Name);
        Email = Check("email", T("Email address"), Email, User.EmailLength, user => user.Email);
        if (state["email"] is not { Errors.Count: > 0 } && (stored is null || Email != stored.Email))
        {
            Email = PastedText.Clean(Email!);
            if (!IsEmailAddress(Email))
                state.AddModelError("email", T("Enter a valid email address."));
        }

        return state.IsValid;

        string? Check(string field, string label, string? value, int limit, Func<User, string?> read) =>
            stored is not null && FieldErrors.IsSame(value, read(stored)) ? read(stored) : state.CheckText(field, label, value, limit);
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
