namespace Admin.Application.Access;

/// <summary>
/// The two rules that keep staff from gaining rights. An actor can grant only her own rights, whether to a user, a role or an API token.
/// She can't change a user or a role that has further rights, because she could then use them.
/// </summary>
public static class GrantRules
{
    public static bool CanGrant(this Actor actor, UserRights rights) => actor.Rights.Includes(rights);

    /// <summary>A user or a role outranks the actor if it has a right that she lacks.</summary>
    public static bool IsOutrankedBy(this Actor actor, UserRights rights) => !actor.CanGrant(rights);

    /// <exception cref="ForbiddenException">The actor lacks one of the rights.</exception>
    internal static void RequireCanGrant(this Actor actor, UserRights rights)
    {
        if (!actor.CanGrant(rights))
            throw new ForbiddenException($"{actor.Name} can't grant rights that she doesn't have.");
    }

    /// <summary>Locks a user until the transaction ends, and returns the tracked user; null if it doesn't exist.</summary>
    /// <exception cref="ForbiddenException">The user outranks the actor.</exception>
    internal static async Task<User?> LockUserForAsync(this AdminDbContext db, Actor actor, int id, CancellationToken cancellationToken)
    {
        await db.LockUserAsync(id, cancellationToken);
        var user = await db.Users.SingleOrDefaultAsync(found => found.Id == id, cancellationToken);
        if (user is not null)
            actor.RequireNotOutrankedBy(await UserRights.ReadAsync(db, user, cancellationToken));
        return user;
    }

    /// <summary>Locks a role until the transaction ends, and returns it with its permissions; null if it doesn't exist.</summary>
    /// <exception cref="ForbiddenException">The role outranks the actor.</exception>
    internal static async Task<Group?> LockGroupForAsync(this AdminDbContext db, Actor actor, int id, CancellationToken cancellationToken)
    {
        await db.LockGroupAsync(id, cancellationToken);
        var group = await db.Groups.Include(found => found.Permissions).SingleOrDefaultAsync(found => found.Id == id, cancellationToken);
        if (group is not null)
            actor.RequireNotOutrankedBy(UserRights.From(group));
        return group;
    }

    /// <exception cref="ForbiddenException">The actor lacks one of the rights.</exception>
    internal static void RequireNotOutrankedBy(this Actor actor, UserRights rights)
    {
        if (actor.IsOutrankedBy(rights))
            throw new ForbiddenException($"{actor.Name} can't change a user or a role with rights that she doesn't have.");
    }
}
