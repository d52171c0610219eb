namespace Admin.Data.Users;

/// <summary>The rights of a user from all sources.</summary>
/// <param name="Permissions">The permissions of the user and of the user's groups.</param>
public sealed record UserRights(bool IsSuperuser, IReadOnlySet<string> Permissions)
{
    public bool Includes(UserRights others) => IsSuperuser || (!others.IsSuperuser && others.Permissions.All(Permissions.Contains));

    public static UserRights From(IEnumerable<string> permissions) => new(false, permissions.ToHashSet(StringComparer.Ordinal));

    /// <summary>Returns the rights that a group gives. Its permissions must be loaded.</summary>
    public static UserRights From(Group group) => From(group.Permissions.Select(grant => grant.Permission));

    /// <summary>Returns the rights of a user whose permissions, groups and group permissions are loaded.</summary>
    public static UserRights From(User user)
    {
        var names = user
            .Permissions.Select(grant => grant.Permission)
            .Concat(user.Groups.SelectMany(group => group.Permissions).Select(grant => grant.Permission));
        return new UserRights(user.IsSuperuser, names.ToHashSet(StringComparer.Ordinal));
    }

    public static async Task<UserRights> ReadAsync(AdminDbContext db, User user, CancellationToken cancellationToken)
    {
        if (user.IsSuperuser)
            return new UserRights(true, new HashSet<string>());

        var names = await db
            .UserGrants.Where(permission => permission.UserId == user.Id)
            .Select(permission => permission.Permission)
            .Union(
                db.Groups.Where(group => group.Users.Any(member => member.Id == user.Id))
                    .SelectMany(group => group.Permissions)
                    .Select(permission => permission.Permission)
            )
            .ToListAsync(cancellationToken);
        return new UserRights(false, names.ToHashSet(StringComparer.Ordinal));
    }
}
