using Admin.Importing.Fields;

namespace Admin.Application.Users;

/// <summary>The name and the permissions that a role is to have.</summary>
public sealed record GroupDetails(string? Name, IReadOnlyList<string> Permissions);

/// <summary>Adds, changes and deletes roles, within the limits of <see cref="GrantRules"/>.</summary>
public sealed class GroupOperations(AdminDbContext db, AuditLog audit)
{
    public Task<OperationResult<Group>> AddAsync(Actor actor, GroupDetails details, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.AddGroups);
        return db.InTransactionAsync<OperationResult<Group>>(
            async token =>
            {
                var errors = new InputErrors();
                var name = await CheckAsync(errors, details, stored: null, token);
                if (!errors.IsEmpty)
                    return errors;

                actor.RequireCanGrant(UserRights.From(details.Permissions));
                var group = new Group { Name = name };
                ApplyPermissions(group, details);
                db.Groups.Add(group);
                var granted = AuditText.FromList(details.Permissions.Select(AuditText.FromPermission));
                audit.Add(actor, AuditKind.GroupAdded, AuditText.FromGroup(name), granted);
                await db.SaveChangesAsync(token);
                return group;
            },
            cancellationToken
        );
    }

    /// <param name="patch">Gets the locked role with its permissions, and returns the wanted values.</param>
    /// <param name="confirm">Runs if the values are valid, and cancels with false.</param>
    public Task<OperationResult<Group>> ChangeAsync(
        Actor actor,
        int id,
        Func<Group, GroupDetails> patch,
        Func<bool> confirm,
        CancellationToken cancellationToken
    )
    {
        actor.Require(Permissions.ChangeGroups);
        return db.ChangeRightsAsync(
            actor,
            async token =>
            {
                if (await db.LockGroupForAsync(actor, id, token) is not { } group)
                    return OperationResult<Group>.Nothing;

                var details = patch(group);
                actor.RequireCanGrant(UserRights.From(details.Permissions));
                var errors = new InputErrors();
                var name = await CheckAsync(errors, details, group, token);
                if (!errors.IsEmpty || !confirm())
                    return errors;

                List<AuditText> changes = group.Name == name ? [] : [AuditPhrase.Was.With(group.Name)];
                group.Name = name;
                changes.AddRange(ApplyPermissions(group, details));
                audit.Add(actor, AuditKind.GroupChanged, AuditText.FromGroup(name), AuditText.FromList(changes));
                await db.SaveChangesAsync(token);
                return group;
            },
            cancellationToken
        );
    }

    /// <returns>The deleted role; null if it doesn't exist.</returns>
    public Task<Group?> DeleteAsync(Actor actor, int id, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.DeleteGroups);
        return db.InTransactionAsync(
            async token =>
            {
                if (await db.LockGroupForAsync(actor, id, token) is not { } group)
                    return null;

                var members = await db.Users.CountAsync(user => user.Groups.Any(found => found.Id == id), token);
                db.Groups.Remove(group);
                audit.Add(actor, AuditKind.GroupDeleted, AuditText.FromGroup(group.Name), AuditPhrase.Members.With(members));
                await db.SaveChangesAsync(token);
                return group;
            },
            cancellationToken
        );
    }

    /// <summary>Adds the errors, and returns the name to store.</summary>
    private async Task<string> CheckAsync(InputErrors errors, GroupDetails details, Group? stored, CancellationToken cancellationToken)
    {
        var id = stored?.Id;
        var name =
            stored is not null && FieldErrors.IsSame(details.Name, stored.Name)
                ? stored.Name
                : errors.CheckText("name", T("Name"), details.Name, Group.NameLength);
        if (await db.Groups.AnyAsync(group => group.Name == name && group.Id != id, cancellationToken))
            errors.Add("name", T("A role with that name already exists."));
        Roles.CheckPermissions(errors, details.Permissions);
        return name ?? "";
    }

    private static IEnumerable<AuditText> ApplyPermissions(Group group, GroupDetails details) =>
        Changes.Apply(
            group.Permissions,
            details.Permissions,
            grant => grant.Permission,
            name => new() { Permission = name },
            AuditText.FromPermission
        );
}
