using Admin.Languages;

namespace Admin.Api.Dashboard.Users;

internal sealed class RightsForm
{
    [FromForm(Name = "active")]
    public bool IsActive { get; set; }

    [FromForm(Name = "staff")]
    public bool IsStaff { get; set; }

    [FromForm(Name = "superuser")]
    public bool IsSuperuser { get; set; }

    [FromForm(Name = "group")]
    public List<int> Groups { get; set; } = [];

    [FromForm(Name = "permission")]
    public List<string> Permissions { get; set; } = [];

    /// <summary>The ID of the group that determines all rights. Otherwise, the other values apply.</summary>
    [FromForm(Name = "role")]
    public string? Role { get; set; }

    /// <summary>Replaces the other values by those of a new role. With the same role, the details can be different.</summary>
    internal void ApplyRole(string? current)
    {
        if (Role == current || Numbers.ParsePositive(Role) is not { } group)
            return;

        IsStaff = true;
        IsSuperuser = false;
        Groups = [group];
        Permissions = [];
    }

    internal static RightsForm From(User user) =>
        new()
        {
            Role = Roles.Find(user),
            IsActive = user.IsActive,
            IsStaff = user.IsStaff,
            IsSuperuser = user.IsSuperuser,
            Groups = [.. user.Groups.Select(group => group.Id)],
            Permissions = [.. user.Permissions.Select(grant => grant.Permission)],
        };

    internal static SavedField[] ListSaved(User user)
    {
        var roles = user.Groups.ToDictionary(group => $"{group.Id}", group => Roles.GetLabel(group));
        var permissions = Application.Access.Permissions.All.ToDictionary(permission => permission.Name, permission => T(permission.Label));
        return
        [
            SavedField.Line("role", T("Role"), Roles.Find(user)) with
            {
                Overwrites = ["staff", "superuser", "group", "permission"],
                Describe = id => roles.GetValueOrDefault(id, T("Custom, as chosen below")),
            },
            SavedField.Box("active", T("Active"), user.IsActive),
            SavedField.Box("staff", T("Staff"), user.IsStaff),
            SavedField.Box("superuser", T("Superuser"), user.IsSuperuser),
            SavedField.Boxes("group", T("Roles"), roles.Keys) with
            {
                Describe = id => roles[id],
            },
            SavedField.Boxes("permission", T("Permissions"), user.Permissions.Select(grant => grant.Permission)) with
            {
                Describe = name => permissions.GetValueOrDefault(name, name),
            },
        ];
    }

    internal void Merge(FormMerge merge)
    {
        Role = merge.GetText("role", Role);
        IsActive = merge.GetFlag("active", IsActive);
        IsStaff = merge.GetFlag("staff", IsStaff);
        IsSuperuser = merge.GetFlag("superuser", IsSuperuser);
        Groups = [.. merge.GetTicked("group", Groups.ConvertAll(id => $"{id}")).Select(id => Numbers.ParsePositive(id)).OfType<int>()];
        Permissions = merge.GetTicked("permission", Permissions);
    }

    internal AssignedRights ToRights() => new(IsActive, IsStaff, IsSuperuser, Groups, Permissions);
}
