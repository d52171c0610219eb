using Admin.Application.Users;

namespace Admin.Application.SignIn;

/// <summary>
/// Signs users in and out. Before a sign-in there is no actor, so a password, a code or a link authorizes each step. Call these methods
/// outside of a transaction, because they commit an attempt before they check it.
/// </summary>
public sealed class SignInOperations(
    AdminDbContext db,
    Accounts accounts,
    AccountLinks links,
    PasswordHashing passwords,
    CredentialCheck credentials,
    PendingSignIns pendingSignIns,
    SessionStarter starter,
    Sessions sessions,
    AuditLog audit
)
{
    /// <param name="name">The user name or the email address.</param>
    /// <param name="connectsProvider">A choice of the user, which a pending sign-in keeps until the code is entered.</param>
    /// <returns>Null if the sign-in is refused. The result and its duration don't reveal why.</returns>
    public async Task<SignInTicket?> WithPasswordAsync(
        SignInClient client,
        string? name,
        string? password,
        bool connectsProvider,
        CancellationToken cancellationToken
    )
    {
        name = name?.Trim();
        if (name is not { Length: > 0 and <= User.EmailLength } || password is not { Length: > 0 and <= NewPassword.MaxLength })
            return null;

        return await credentials.IdentifyAsync(client, name, password, cancellationToken) is { } user
            ? await ContinueAsync(client, user, connectsProvider, cancellationToken)
            : null;
    }

    /// <summary>Uses up the link on the AppHost's console. It replaces only the password.</summary>
    /// <returns>Null if the link doesn't work.</returns>
    public async Task<SignInTicket?> WithLinkAsync(SignInClient client, string key, CancellationToken cancellationToken) =>
        await links.FindAsync(key, cancellationToken) is { Kind: AccountLinkKind.SignIn } link
        && await links.UseAsync(link, cancellationToken)
            ? await ContinueAsync(client, link.User!, connectsProvider: false, cancellationToken)
            : null;

    /// <summary>Completes a pending sign-in. The result has neither a value nor errors if that sign-in has ended.</summary>
    public async Task<OperationResult<SignInTicket>> WithCodeAsync(
        SignInClient client,
        string pendingKey,
        string? code,
        CancellationToken cancellationToken
    )
    {
        if (await pendingSignIns.FindAsync(pendingKey, cancellationToken) is not { User: { } user } pending)
            return OperationResult<SignInTicket>.Nothing;

        var proof = SignInProof.Password;
        var result = await credentials.ApplyWithCodeAsync(client, user, code, EndPendingAsync, cancellationToken);
        return result.Succeeded ? await starter.StartAsync(client, user, proof, cancellationToken) : result.ToErrors();

        async Task<IdentityResult> EndPendingAsync(User _, SignInProof kind)
        {
            proof = kind;
            return await pendingSignIns.EndAsync(pending, cancellationToken) ? IdentityResult.Success : IdentityResult.Failed();
        }
    }

    /// <summary>
    /// Uses up an invitation or a link for a forgotten password, and signs in. The result has neither a value nor errors if the link
    /// doesn't work.
    /// </summary>
    /// <param name="code">A link replaces only the password, so a user with a second factor also enters a code.</param>
    public async Task<OperationResult<SignInTicket>> WithNewPasswordAsync(
        SignInClient client,
        string key,
        NewPassword newPassword,
        string? code,
        CancellationToken cancellationToken
    )
    {
        if (await links.FindAsync(key, cancellationToken) is not { Kind: AccountLinkKind.NewPassword } link)
            return OperationResult<SignInTicket>.Nothing;

        var errors = new InputErrors();
        if (newPassword.Check(errors) is not { } password)
            return errors;

        var hash = await passwords.HashAsync(password, cancellationToken);
        var changed = link.User!;
        var proof = SignInProof.Password;
        var result = changed.HasSecondFactor
            ? await credentials.ApplyWithCodeAsync(client, changed, code, SaveAsync, cancellationToken)
            : await accounts.ApplyAsync(SaveWithoutCodeAsync, cancellationToken);
        return result.Succeeded ? await starter.StartAsync(client, changed, proof, cancellationToken) : result.ToErrors();

        async Task<IdentityResult> SaveWithoutCodeAsync() =>
            await db.Users.SingleOrDefaultAsync(found => found.Id == link.UserId, cancellationToken) is { HasSecondFactor: false } user
                ? await SaveAsync(user, SignInProof.Password)
                : IdentityResult.Failed();

        async Task<IdentityResult> SaveAsync(User user, SignInProof kind)
        {
            // If the password is refused, the rollback restores the link and the code.
            if (!await links.UseAsync(link, cancellationToken))
                return IdentityResult.Failed();

            changed = user;
            proof = kind;
            audit.Add(AuditKind.PasswordChanged, user.Label, client.Address, AuditText.FromUser(user.Label), AuditPhrase.WithLink);
            await sessions.EndAllAsync(user.Id, cancellationToken);
            return await accounts.SetPasswordAsync(user, password, hash);
        }
    }

    /// <summary>Can't be cancelled, because the session must end even if the user closes the browser.</summary>
    public Task SignOutAsync(Actor actor, string currentSession) =>
        db.InTransactionAsync(
            async token =>
            {
                await sessions.EndAsync(currentSession, token);
                audit.Add(actor, AuditKind.SignedOut, AuditText.FromUser(actor.Name));
                return await db.SaveChangesAsync(token);
            },
            CancellationToken.None
        );

    /// <summary>Records that a signed-in user has asked for something without the right to it.</summary>
    public Task RecordRefusedAccessAsync(Actor actor, string request) => audit.WriteAsync(actor, AuditKind.AccessRefused, request);

    private async Task<SignInTicket> ContinueAsync(
        SignInClient client,
        User user,
        bool connectsProvider,
        CancellationToken cancellationToken
    )
    {
        if (!user.HasSecondFactor)
            return await starter.StartAsync(client, user, SignInProof.Password, cancellationToken);

        var key = await pendingSignIns.StartAsync(user, connectsProvider, cancellationToken);
        return new SignInTicket(user, SignInProof.Password, key) { NeedsCode = true };
    }
}
