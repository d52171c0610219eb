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

    internal UserDetails ToDetails() => new(Username, Name, Email);
}
