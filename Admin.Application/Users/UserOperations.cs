namespace Admin.Application.Users;

/// <param name="LinkKey">The key of the invitation; null for a user who has a password or no role.</param>
public sealed record AddedUser(User User, string? LinkKey);

/// <param name="Stamp">The concurrency stamp of the user on which the values are based.</param>
public sealed record UserEdit(UserDetails Details, AssignedRights Rights, string? Stamp);

/// <summary>Adds, changes and deletes users, within the limits of <see cref="GrantRules"/>.</summary>
public sealed class UserOperations(
    AdminDbContext db,
    UserManager<User> users,
    Accounts accounts,
    AccountLinks links,
    PasswordHashing passwords,
    IdentityErrorDescriber identityErrors,
    AuditLog audit,
    TimeProvider time
)
{
    /// <summary>Adds a user. A user with a role and without a password gets an invitation.</summary>
    /// <param name="roleId">Null for a user who can't sign in.</param>
    public async Task<OperationResult<AddedUser>> AddAsync(
        Actor actor,
        UserDetails details,
        int? roleId,
        NewPassword newPassword,
        CancellationToken cancellationToken
    )
    {
        actor.Require(Permissions.AddUsers);
        await FindRoleAsync(actor, roleId, cancellationToken);

        var errors = new InputErrors();
        details = details.Check(errors);
        if (!newPassword.IsEmpty)
            newPassword.Check(errors);
        var password = newPassword.IsEmpty ? null : newPassword.Password;
        if (!errors.IsEmpty)
        {
            // Also report the errors that only the database and the password rules find, such as a name that is taken.
            var others = await accounts.FindErrorsAsync(Create(details), password, cancellationToken);
            errors.AddRange(others.FindAll(error => !errors.Has(error.Code.ToLowerInvariant())));
            return errors;
        }

        var hash = password is null ? null : await passwords.HashAsync(password, cancellationToken);
        AddedUser? added = null;
        var result = await accounts.ApplyAsync(SaveAsync, cancellationToken);
        return result.With(added);

        async Task<IdentityResult> SaveAsync()
        {
            var user = Create(details);
            // The role may have got more permissions while the password was hashed.
            var role = await FindRoleAsync(actor, roleId, cancellationToken);
            if (role is not null)
            {
                user.IsStaff = true;
                user.Groups.Add(role);
            }

            var asRole = role is null ? null : AuditPhrase.AsRole.With(AuditText.FromRole(role.Name));
            audit.Add(actor, AuditKind.UserAdded, AuditText.FromUser(user.Label), asRole);
            var created = await accounts.CreateAsync(user, password, cancellationToken, hash);
            var isInvited = created.Succeeded && role is not null && password is null;
            added = new AddedUser(user, isInvited ? await links.CreateAsync(user, actor.Name, actor.Address, cancellationToken) : null);
            return created;
        }
    }

    /// <param name="patch">Gets the locked user with its roles and permissions, and returns the wanted values; null to cancel.</param>
    public Task<OperationResult<User>> ChangeAsync(Actor actor, int id, Func<User, UserEdit?> patch, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ChangeUsers);
        return db.ChangeRightsAsync(
            actor,
            async token =>
            {
                if (await db.LockUserForAsync(actor, id, token) is null)
                    return OperationResult<User>.Nothing;

                var stored = await db.Users.WithRights().AsNoTracking().SingleAsync(found => found.Id == id, token);
                if (patch(stored) is not { } edit)
                    return OperationResult<User>.Nothing;

                var groups = await FindGroups(edit.Rights).AsNoTracking().Include(group => group.Permissions).ToListAsync(token);
                actor.RequireCanGrant(edit.Rights.Sum(groups));

                var errors = new InputErrors();
                Roles.CheckPermissions(errors, edit.Rights.Permissions);
                var details = edit.Details.Check(errors, stored);
                return errors.IsEmpty ? await SaveAsync(actor, id, edit with { Details = details }, token) : errors;
            },
            cancellationToken
        );
    }

    /// <summary>Deletes a user other than the actor, with the user's sessions and API tokens.</summary>
    public async Task<OperationResult<User>> DeleteAsync(Actor actor, int id, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.DeleteUsers);
        if (id == actor.Id)
            throw new ForbiddenException("Users can't delete themselves.");

        User? user = null;
        var result = await accounts.ApplyAsync(
            async () =>
            {
                user = await db.LockUserForAsync(actor, id, cancellationToken);
                if (user is null)
                    return IdentityResult.Failed();

                audit.Add(actor, AuditKind.UserDeleted, AuditText.FromUser(user.Label), $"{user.Name}, {user.Email}");
                return await users.DeleteAsync(user);
            },
            cancellationToken
        );
        return result.With(user);
    }

    private async Task<OperationResult<User>> SaveAsync(Actor actor, int id, UserEdit edit, CancellationToken cancellationToken)
    {
        User? user = null;
        var result = await accounts.ApplyAsync(
            async () =>
            {
                user = await db.Users.WithRights().SingleAsync(found => found.Id == id, cancellationToken);
                if (user.ConcurrencyStamp != edit.Stamp)
                    return IdentityResult.Failed(identityErrors.ConcurrencyFailure());

                var groups = await FindGroups(edit.Rights).ToListAsync(cancellationToken);
                List<AuditText> changes = [.. edit.Details.ApplyTo(user), .. edit.Rights.ApplyTo(user, groups)];
                audit.Add(actor, AuditKind.UserChanged, AuditText.FromUser(user.Label), AuditText.FromList(changes));
                return await accounts.UpdateAsync(user, cancellationToken);
            },
            cancellationToken
        );
        return result.With(user);
    }

    private IQueryable<Group> FindGroups(AssignedRights rights) => db.Groups.Where(group => rights.Groups.Contains(group.Id));

    /// <exception cref="ForbiddenException">The actor can't assign this role.</exception>
    private async Task<Group?> FindRoleAsync(Actor actor, int? id, CancellationToken cancellationToken)
    {
        if (id is null)
            return null;

        actor.Require(Permissions.ChangeUsers);
        var role = await db.Groups.Include(group => group.Permissions).SingleOrDefaultAsync(group => group.Id == id, cancellationToken)
            ?? throw new ForbiddenException($"The role {id} doesn't exist.");
        actor.RequireCanGrant(UserRights.From(role));
        return role;
    }

    private User Create(UserDetails details) =>
        new()
        {
            Name = details.Name ?? "",
            UserName = details.UserName,
            Email = details.Email,
            DateJoined = time.GetUtcNow().UtcDateTime,
        };
}

public static class UserQueries
{
    /// <summary>Loads what <see cref="UserRights.From(User)"/> needs.</summary>
    public static IQueryable<User> WithRights(this IQueryable<User> users) =>
        users.Include(user => user.Groups).ThenInclude(group => group.Permissions).Include(user => user.Permissions).AsSplitQuery();
}
