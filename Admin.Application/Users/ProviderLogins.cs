namespace Admin.Application.Users;

/// <summary>Connects accounts with the persons at OpenID Connect providers who can sign in to them.</summary>
public sealed class ProviderLogins(AdminDbContext db, Accounts accounts, UserManager<User> users, Sessions sessions, AuditLog audit)
{
    /// <summary>Returns the persons who can sign in to an account.</summary>
    public Task<List<IdentityUserLogin<int>>> ListAsync(int id, CancellationToken cancellationToken) =>
        db.Set<IdentityUserLogin<int>>().AsNoTracking().Where(login => login.UserId == id).ToListAsync(cancellationToken);

    /// <summary>Whether an account is connected with a person at a provider. It can have only one for each provider.</summary>
    internal Task<bool> HasAsync(int id, string issuer, CancellationToken cancellationToken) =>
        db.Set<IdentityUserLogin<int>>().AnyAsync(login => login.UserId == id && login.LoginProvider == issuer, cancellationToken);

    /// <summary>Connects an account with a person at a provider, unless it already has one there.</summary>
    internal Task<IdentityResult> ConnectAsync(
        int id,
        string issuer,
        string subject,
        string? address,
        CancellationToken cancellationToken
    ) =>
        accounts.ApplyAsync(
            async () =>
            {
                if (await HasAsync(id, issuer, cancellationToken))
                    return IdentityResult.Failed();

                var user = await db.Users.SingleAsync(found => found.Id == id, cancellationToken);
                audit.Add(
                    AuditKind.UserChanged,
                    user.Label,
                    address,
                    AuditText.FromUser(user.Label),
                    AuditPhrase.Connected.With(subject, issuer)
                );
                // Users who were imported or added with SQL have no security stamp, but the framework requires one.
                user.SecurityStamp ??= Guid.NewGuid().ToString();
                return await users.AddLoginAsync(user, new UserLoginInfo(issuer, subject, null));
            },
            cancellationToken
        );

    /// <summary>Disconnects an account from a person at a provider, and ends the other sessions of its user.</summary>
    /// <returns>False if they weren't connected.</returns>
    internal async Task<bool> DisconnectAsync(
        Actor actor,
        int id,
        string? issuer,
        string? subject,
        string currentSession,
        CancellationToken cancellationToken
    )
    {
        var result = await accounts.ApplyAsync(
            async () =>
            {
                // Compares the texts here, because the database can't compare its ASCII columns with other characters.
                var login = (await ListAsync(id, cancellationToken)).Find(known =>
                    (known.LoginProvider, known.ProviderKey) == (issuer, subject)
                );
                if (login is null)
                    return IdentityResult.Failed();

                db.Remove(login);
                var user = await db.Users.SingleAsync(found => found.Id == id, cancellationToken);
                audit.Add(actor, AuditKind.UserChanged, AuditText.FromUser(user.Label), AuditPhrase.Disconnected.With(subject, issuer));
                var changed = await users.UpdateSecurityStampAsync(user);
                if (changed.Succeeded)
                    await sessions.EndOthersAsync(currentSession, user, cancellationToken);
                return changed;
            },
            cancellationToken
        );
        return result.Succeeded;
    }
}
