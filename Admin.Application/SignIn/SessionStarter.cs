namespace Admin.Application.SignIn;

/// <summary>What the browser keeps after a successful step of a sign-in.</summary>
/// <param name="Key">The key of the session, or of the pending sign-in if <see cref="NeedsCode"/> is true.</param>
public sealed record SignInTicket(User User, SignInProof Proof, string Key)
{
    /// <summary>Whether the user must still enter a code of the second factor.</summary>
    public bool NeedsCode { get; init; }
}

/// <summary>Starts the sessions of users who have proved their identity.</summary>
public sealed class SessionStarter(AdminDbContext db, Sessions sessions, AuditLog audit, TimeProvider time)
{
    /// <param name="proof">For a user with a second factor, a session with only a password gives no access.</param>
    /// <param name="issuer">The OpenID Connect provider that has identified the user; null if the dashboard did.</param>
    internal Task<SignInTicket> StartAsync(
        SignInClient client,
        User user,
        SignInProof proof,
        CancellationToken cancellationToken,
        string? issuer = null
    ) =>
        db.InTransactionAsync(
            async token =>
            {
                var now = time.GetUtcNow().UtcDateTime;
                // A session requires a security stamp. Users that were added with SQL don't have one.
                var stamp = Guid.NewGuid().ToString();
                var row = db.Users.Where(found => found.Id == user.Id);
                await row.ExecuteUpdateAsync(
                    change =>
                        change
                            .SetProperty(found => found.LastLogin, now)
                            .SetProperty(found => found.SecurityStamp, found => found.SecurityStamp ?? stamp),
                    token
                );
                user.SecurityStamp ??= await row.Select(found => found.SecurityStamp).SingleAsync(token);
                audit.Add(AuditKind.SignedIn, user.Label, client.Address, AuditText.FromUser(user.Label), Describe(proof, issuer));
                return new SignInTicket(user, proof, await sessions.StartAsync(user, proof, client.Address, client.Browser, token));
            },
            cancellationToken
        );

    private static AuditText? Describe(SignInProof proof, string? issuer) =>
        proof switch
        {
            SignInProof.Provider => AuditPhrase.WithProvider.With(issuer!),
            SignInProof.AppCode => AuditPhrase.WithAppCode.With(),
            SignInProof.RecoveryCode => AuditPhrase.WithRecoveryCode.With(),
            _ => null,
        };
}
