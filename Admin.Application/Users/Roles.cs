namespace Admin.Application.Users;

/// <summary>Groups as roles: a user in exactly one group has its role. Three groups exist from the start.</summary>
public static class Roles
{
    /// <summary>The value of the form for users with several groups, own permissions or all rights.</summary>
    public const string Custom = "custom";

    /// <summary>Translates the name of a standard group that hasn't been renamed.</summary>
    public static string GetLabel(Group group) => GetLabel(group.Name);

    /// <inheritdoc cref="GetLabel(Group)"/>
    public static string GetLabel(string name) =>
        name switch
        {
            "Viewer" => T("Viewer"),
            "Editor" => T("Editor"),
            "Administrator" => T("Administrator"),
            _ => name,
        };

    /// <summary>Returns the name of the role for the list of users; null for users who can't sign in.</summary>
    public static string? Describe(User user) =>
        user.IsSuperuser ? T("superuser")
        : !user.IsStaff ? null
        : user.Groups.Count == 0 ? T("staff")
        : string.Join(", ", user.Groups.Select(GetLabel).Order(Language.Current.Comparer));

    /// <summary>Returns the groups whose permissions the actor can grant, those with the fewest permissions first.</summary>
    public static List<Group> FindGrantable(IEnumerable<Group> groups, Actor actor) =>
        [
            .. groups
                .Where(group => actor.CanGrant(UserRights.From(group)))
                .OrderBy(group => group.Permissions.Count)
                .ThenBy(group => group.Name, Language.Current.Comparer),
        ];

    /// <summary>Returns the ID of the group that determines all rights of a user; otherwise <see cref="Custom"/>.</summary>
    public static string Find(User user) =>
        user is { IsStaff: true, IsSuperuser: false, Permissions.Count: 0, Groups: { Count: 1 } groups } ? $"{groups.First().Id}" : Custom;

    internal static void CheckPermissions(InputErrors errors, IEnumerable<string> names)
    {
        if (names.Except(Permissions.All.Select(permission => permission.Name)).Any())
            errors.Add("", T("One of the permissions does not exist."));
    }
}
