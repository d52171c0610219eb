namespace Admin.Application.Users;

/// <summary>The state, the roles and the own permissions that a user is to have.</summary>
/// <param name="Groups">The IDs of the roles.</param>
public sealed record AssignedRights(
    bool IsActive,
    bool IsStaff,
    bool IsSuperuser,
    IReadOnlyList<int> Groups,
    IReadOnlyList<string> Permissions
)
{
    /// <param name="groups">The roles of <see cref="Groups"/>, with their permissions.</param>
    internal UserRights Sum(IEnumerable<Group> groups)
    {
        var granted = groups.SelectMany(group => group.Permissions).Select(grant => grant.Permission).Concat(Permissions);
        return UserRights.From(granted) with { IsSuperuser = IsSuperuser };
    }

    internal List<AuditText> ApplyTo(User user, IReadOnlyCollection<Group> groups)
    {
        List<AuditText> changes = [];
        Flag(user.IsActive, IsActive, AuditPhrase.NowActive, AuditPhrase.NoLongerActive);
        Flag(user.IsStaff, IsStaff, AuditPhrase.NowStaff, AuditPhrase.NoLongerStaff);
        Flag(user.IsSuperuser, IsSuperuser, AuditPhrase.NowSuperuser, AuditPhrase.NoLongerSuperuser);
        user.IsActive = IsActive;
        user.IsStaff = IsStaff;
        user.IsSuperuser = IsSuperuser;

        var byName = groups.ToDictionary(group => group.Name);
        changes.AddRange(Changes.Apply(user.Groups, byName.Keys, group => group.Name, name => byName[name], AuditText.FromGroup));
        changes.AddRange(
            Changes.Apply(
                user.Permissions,
                Permissions,
                grant => grant.Permission,
                name => new() { Permission = name },
                AuditText.FromPermission
            )
        );
        return changes;

        void Flag(bool before, bool after, AuditPhrase set, AuditPhrase cleared)
        {
            if (before != after)
                changes.Add(after ? set : cleared);
        }
    }
}
