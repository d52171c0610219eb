namespace Admin.Data.Import;

/// <summary>Imports accounts and groups with their permissions. Existing accounts and groups are not changed.</summary>
public sealed class DjangoAccountImport(AdminDbContext db, ILookupNormalizer normalizer)
{
    /// <summary>Stores the groups whose names don't exist yet. A standard group without users is replaced by an imported group of that name,
    /// so that no imported user gets additional permissions.</summary>
    public Task<DjangoImportOutcome> StoreAsync(IReadOnlyCollection<DjangoGroup> groups, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                var names = groups.Select(group => group.Name).ToList();
                var replaced = names.Intersect(Group.StandardNames).ToList();
                var unused = await db.Groups.Where(group => replaced.Contains(group.Name) && group.Users.Count == 0).ToListAsync(token);
                db.Groups.RemoveRange(unused);
                await db.SaveChangesAsync(token);
                var known = await db.Groups.Where(group => names.Contains(group.Name)).Select(group => group.Name).ToListAsync(token);
                var added = groups.ExceptBy(known, group => group.Name, StringComparer.OrdinalIgnoreCase).Select(Create).ToList();
                db.Groups.AddRange(added);
                await db.SaveChangesAsync(token);
                return new DjangoImportOutcome(added.Count, []);
            },
            cancellationToken
        );

    /// <summary>Stores an account with a new user name. A user with the same email address and without an account gets it.</summary>
    public Task<DjangoImportOutcome> StoreAsync(DjangoAccount account, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                var name = normalizer.NormalizeName(account.UserName);
                if (await db.Users.AnyAsync(user => user.NormalizedUserName == name, token))
                    return new DjangoImportOutcome(0, []);

                List<string> problems = [];
                var user = await FindOrAddAsync(account, problems, token);
                (user.UserName, user.NormalizedUserName) = (account.UserName, name);
                (user.IsStaff, user.IsSuperuser, user.IsActive) = (account.IsStaff, account.IsSuperuser, account.IsActive);
                (user.DateJoined, user.LastLogin) = (account.JoinedAt, account.LastSignIn);
                user.SecurityStamp = Guid.NewGuid().ToString();
                if (DjangoHash.Parse(account.PasswordHash) is not null)
                    user.PasswordHash = account.PasswordHash;
                else if (account.IsStaff && account.IsActive)
                    problems.Add($"Account {account.UserName} has no pbkdf2_sha256 password. Set a password with change-password.");

                foreach (var permission in account.Permissions)
                    user.Permissions.Add(new UserGrant { Permission = permission });
                foreach (var group in await db.Groups.Where(group => account.Groups.Contains(group.Name)).ToListAsync(token))
                    user.Groups.Add(group);
                await db.SaveChangesAsync(token);
                return new DjangoImportOutcome(1, problems);
            },
            cancellationToken
        );

    private async Task<User> FindOrAddAsync(DjangoAccount account, List<string> problems, CancellationToken cancellationToken)
    {
        var email = string.IsNullOrWhiteSpace(account.Email) ? null : account.Email;
        var owner = email is null ? null : await db.Users.SingleOrDefaultAsync(user => user.Email == email, cancellationToken);
        if (owner is { UserName: null })
            return owner;

        if (owner is not null)
            problems.Add($"Account {account.UserName} was imported without its email address {email}: {owner.Label} already uses it.");
        var added = new User
        {
            Id = account.Id is { } id && !await db.Users.AnyAsync(user => user.Id == id, cancellationToken) ? id : 0,
            // Django allows 150 characters for each of the first and the last name.
            Name = DjangoUserImport.TruncateName(account.Name) ?? account.UserName,
            Email = owner is null && email is not null ? email : $"{Guid.NewGuid():N}@{User.PlaceholderDomain}",
        };
        db.Users.Add(added);
        return added;
    }

    private static Group Create(DjangoGroup imported)
    {
        var group = new Group { Name = imported.Name };
        foreach (var permission in imported.Permissions)
            group.Permissions.Add(new GroupGrant { Permission = permission });
        return group;
    }
}
