using Admin.Application.Users;

namespace Admin.Application.SignIn;

/// <summary>The reasons why a person whom the provider has identified can't sign in.</summary>
public enum ProviderRefusal
{
    /// <summary>The provider sent no email address, which a new account needs.</summary>
    NoEmail,

    /// <summary>An account with the same address exists, but its user hasn't connected it with the identity.</summary>
    NotConnected,

    /// <summary>An account with the same address exists, but it has no password with which its user could connect it.</summary>
    NoPassword,

    /// <summary>The account with the same address is connected with another person at the provider.</summary>
    OtherPerson,
    NotActive,
    NoRole,

    /// <summary>A role in the settings doesn't exist, or the provider has left out the roles.</summary>
    UnknownRole,
}

/// <summary>Finds and adds the accounts of users who sign in with the OpenID Connect provider.</summary>
public sealed partial class ProviderAccounts(
    AdminDbContext db,
    Accounts accounts,
    UserManager<User> users,
    ProviderLogins logins,
    ProviderProfiles profiles,
    IOptions<ProviderOptions> options,
    AuditLog audit,
    TimeProvider time,
    ILogger<ProviderAccounts> logger
)
{
    /// <summary>Returns the account of an identity. The first sign-in adds it, or connects the one with the verified address.</summary>
    /// <returns>The account, and the reason if its user can't sign in. For <see cref="ProviderRefusal.NotConnected"/>, it is the account
    /// with the same address or user name.</returns>
    internal async Task<(User? User, ProviderRefusal? Refusal)> FindOrAddAsync(
        ProviderIdentity identity,
        string address,
        CancellationToken cancellationToken
    )
    {
        var connected = await users.FindByLoginAsync(identity.Issuer, identity.Subject);
        if (connected is null && identity.Email is null)
            return (null, ProviderRefusal.NoEmail);

        var existing = connected ?? await FindByEmailAsync(identity.Email!, cancellationToken);
        var getsRoles = existing is null || (options.Value.Roles.Count > 0 && !existing.IsSuperuser);
        if (getsRoles && (identity.AreRolesOmitted || !await HasKnownRolesAsync(identity, cancellationToken)))
            return (existing, ProviderRefusal.UnknownRole);

        if (connected is null)
        {
            // An account without a role isn't connected, because it would lose its groups.
            ProviderRefusal? refusal =
                getsRoles && identity.Roles.Count == 0 ? ProviderRefusal.NoRole
                : existing is null ? null
                : await FindRefusalAsync(existing, identity, getsRoles, cancellationToken);
            if (refusal is not null)
                return (existing, refusal);

            await (
                existing is null
                    ? AddAsync(identity, address, cancellationToken)
                    : logins.ConnectAsync(existing.Id, identity.Issuer, identity.Subject, address, cancellationToken)
            );
            // A simultaneous sign-in of the same person may have added or connected the account first.
            connected = await users.FindByLoginAsync(identity.Issuer, identity.Subject);
        }

        if (connected is not null && getsRoles)
            await UpdateRolesAsync(connected.Id, identity, address, cancellationToken);
        if (connected is { IsActive: true })
            await profiles.UpdateAsync(connected.Id, identity, address, cancellationToken);
        var user = connected is null
            ? null
            : await db.Users.AsNoTracking().SingleAsync(found => found.Id == connected.Id, cancellationToken);
        return user switch
        {
            { IsActive: false } => (user, ProviderRefusal.NotActive),
            null or { IsStaff: false } => (user, ProviderRefusal.NoRole),
            _ => (user, null),
        };
    }

    private async Task<ProviderRefusal?> FindRefusalAsync(
        User user,
        ProviderIdentity identity,
        bool getsRoles,
        CancellationToken cancellationToken
    )
    {
        if (await logins.HasAsync(user.Id, identity.Issuer, cancellationToken))
            return ProviderRefusal.OtherPerson;
        // The database also finds addresses with other accents, which can belong to somebody else.
        var ownsAddress = identity.IsEmailVerified && identity.Email!.Equals(user.Email, StringComparison.OrdinalIgnoreCase);
        // Access to the mailbox must not replace a second factor.
        if (ownsAddress && !user.HasSecondFactor && !(getsRoles && await WouldPasswordGainRightsAsync(user, identity, cancellationToken)))
            return null;

        return user.PasswordHash is null ? ProviderRefusal.NoPassword : ProviderRefusal.NotConnected;
    }

    /// <summary>A colleague who can add users may have chosen the account's address and password, to get the roles of that person.</summary>
    private async Task<bool> WouldPasswordGainRightsAsync(User user, ProviderIdentity identity, CancellationToken cancellationToken)
    {
        if (user.PasswordHash is null)
            return false;

        var rights = await UserRights.ReadAsync(db, user, cancellationToken);
        var granted = await FindGroups(identity)
            .SelectMany(group => group.Permissions)
            .Select(grant => grant.Permission)
            .ToListAsync(cancellationToken);
        return !user.IsStaff || !granted.TrueForAll(rights.Can);
    }

    /// <summary>Returns the account that has an email address, or the user name that a new account with this address would get.</summary>
    private async Task<User?> FindByEmailAsync(string email, CancellationToken cancellationToken) =>
        await db.Users.AsNoTracking().SingleOrDefaultAsync(user => user.Email == email, cancellationToken)
        ?? await users.FindByNameAsync(User.ToUserName(email)!);

    private Task<IdentityResult> AddAsync(ProviderIdentity identity, string address, CancellationToken cancellationToken) =>
        accounts.ApplyAsync(
            async () =>
            {
                var groups = await FindGroups(identity).ToListAsync(cancellationToken);
                var user = new User
                {
                    Name = identity.Name is { Length: > 0 and <= User.NameLength } name ? name : identity.Email!,
                    UserName = User.ToUserName(identity.Email),
                    Email = identity.Email,
                    IsStaff = groups.Count > 0,
                    DateJoined = time.GetUtcNow().UtcDateTime,
                };
                groups.ForEach(user.Groups.Add);
                audit.Add(
                    AuditKind.UserAdded,
                    user.Label,
                    address,
                    AuditText.FromUser(user.Label),
                    AuditText.FromList(
                        AuditPhrase.AsRole.With(AuditText.FromList(identity.Roles.Select(AuditText.FromRole))),
                        AuditPhrase.ByProvider.With(identity.Issuer)
                    )
                );
                var added = await accounts.CreateAsync(user, password: null, cancellationToken);
                return added.Succeeded
                    ? await users.AddLoginAsync(user, new UserLoginInfo(identity.Issuer, identity.Subject, null))
                    : added;
            },
            cancellationToken
        );

    private async Task UpdateRolesAsync(int id, ProviderIdentity identity, string address, CancellationToken cancellationToken)
    {
        var result = await accounts.ApplyAsync(
            async () =>
            {
                var user = await db.Users.Include(found => found.Groups).SingleAsync(found => found.Id == id, cancellationToken);
                var groups = await FindGroups(identity).ToDictionaryAsync(group => group.Name, cancellationToken);
                var changes = Changes
                    .Apply(user.Groups, groups.Keys, group => group.Name, name => groups[name], AuditText.FromRole)
                    .ToList();
                var hasRole = groups.Count > 0;
                if (changes.Count == 0 && user.IsStaff == hasRole)
                    return IdentityResult.Success;

                user.IsStaff = hasRole;
                audit.Add(
                    AuditKind.UserChanged,
                    user.Label,
                    address,
                    AuditText.FromUser(user.Label),
                    AuditText.FromList(AuditPhrase.Groups.With(AuditText.FromList(changes)), AuditPhrase.ByProvider.With(identity.Issuer))
                );
                return await accounts.UpdateAsync(user, cancellationToken);
            },
            cancellationToken
        );
        // The user must not sign in with roles that the provider has removed.
        if (!result.Succeeded)
            throw new InvalidOperationException($"The roles of user {id} could not be saved: {result}");
    }

    private IQueryable<Group> FindGroups(ProviderIdentity identity) => db.Groups.Where(group => identity.Roles.Contains(group.Name));

    /// <summary>Whether the groups exist that the settings name for an identity. A group may have been renamed.</summary>
    private async Task<bool> HasKnownRolesAsync(ProviderIdentity identity, CancellationToken cancellationToken)
    {
        var found = await FindGroups(identity).Select(group => group.Name).ToListAsync(cancellationToken);
        if (found.Count == identity.Roles.Count)
            return true;

        Log.UnknownRole(logger, identity.Label, string.Join(", ", identity.Roles.Except(found, StringComparer.OrdinalIgnoreCase)));
        return false;
    }

    private static partial class Log
    {
        [LoggerMessage(
            LogLevel.Error,
            "{Person} can't sign in, because these roles in OpenIdConnect:Roles or OpenIdConnect:DefaultRole don't exist: {Roles}. "
                + "Correct the settings, or rename the group."
        )]
        internal static partial void UnknownRole(ILogger logger, string person, string roles);
    }
}
