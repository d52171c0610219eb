namespace Admin.Application.SignIn;

/// <summary>Copies a person's name and email address from the provider. The user name stays, because the history refers to it.</summary>
public sealed partial class ProviderProfiles(AdminDbContext db, Accounts accounts, AuditLog audit, ILogger<ProviderProfiles> logger)
{
    internal async Task UpdateAsync(int id, ProviderIdentity identity, string address, CancellationToken cancellationToken)
    {
        var result = await accounts.ApplyAsync(
            async () =>
            {
                var user = await db.Users.SingleAsync(found => found.Id == id, cancellationToken);
                var name = identity.Name is { Length: > 0 and <= User.NameLength } ? identity.Name : user.Name;
                var email = await AcceptsEmailAsync(user, identity, cancellationToken) ? identity.Email : user.Email;
                if (name == user.Name && email == user.Email)
                    return IdentityResult.Success;

                var details = AuditText.FromList(
                    AuditPhrase.Was.With(AuditText.FromList(user.Name, user.Email ?? "")),
                    AuditPhrase.ByProvider.With(identity.Issuer)
                );
                audit.Add(AuditKind.UserChanged, user.Label, address, AuditText.FromUser(user.Label), details);
                user.Name = name;
                user.Email = email;
                return await accounts.UpdateAsync(user, cancellationToken);
            },
            cancellationToken
        );
        if (!result.Succeeded)
            Log.NotUpdated(logger, id, result.ToString());
    }

    private async Task<bool> AcceptsEmailAsync(User user, ProviderIdentity identity, CancellationToken cancellationToken)
    {
        // The address of an account with a password receives links for a new one, so it must be verified.
        if (identity.Email is null || (!identity.IsEmailVerified && user.PasswordHash is not null))
            return false;

        var isTaken = await db.Users.AnyAsync(other => other.Email == identity.Email && other.Id != user.Id, cancellationToken);
        if (isTaken)
            Log.NotUpdated(logger, user.Id, "another account has the email address");
        return !isTaken;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "A change at the OpenID Connect provider was not copied to user {Id}: {Reason}")]
        internal static partial void NotUpdated(ILogger logger, int id, string reason);
    }
}
