using Admin.Application.Mail;
using Admin.Data.Shop;

namespace Admin.Application.Users;

/// <summary>What an administrator does about the sign-in of a user: passwords, links, sessions and lockouts.</summary>
public sealed class UserAccessOperations(
    AdminDbContext db,
    UserManager<User> users,
    Accounts accounts,
    AccountLinks links,
    PasswordHashing passwords,
    Sessions sessions,
    SignInFailures failures,
    ProviderLogins logins,
    ShopStore shop,
    Mailer mailer,
    AuditLog audit
)
{
    /// <summary>Sets the password of another user, and ends that user's sessions.</summary>
    public async Task<OperationResult<User>> SetPasswordAsync(
        Actor actor,
        int id,
        NewPassword newPassword,
        CancellationToken cancellationToken
    )
    {
        RequireOtherUser(actor, id);
        var errors = new InputErrors();
        if (newPassword.Check(errors) is not { } password)
            return errors;

        var hash = await passwords.HashAsync(password, cancellationToken);
        User? user = null;
        var result = await accounts.ApplyAsync(
            async () =>
            {
                user = await db.LockUserForAsync(actor, id, cancellationToken);
                if (user is null)
                    return IdentityResult.Failed();

                audit.Add(actor, AuditKind.PasswordChanged, AuditText.FromUser(user.Label));
                await sessions.EndAllAsync(id, cancellationToken);
                return await accounts.SetPasswordAsync(user, password, hash);
            },
            cancellationToken
        );
        return result.With(user);
    }

    /// <summary>Creates a link with which another user chooses a password.</summary>
    /// <returns>The key of the link; null if the user can't sign in.</returns>
    public Task<string?> CreateLinkAsync(Actor actor, int id, CancellationToken cancellationToken)
    {
        RequireOtherUser(actor, id);
        return db.InTransactionAsync(
            async token =>
                await db.LockUserForAsync(actor, id, token) is { IsActive: true, IsStaff: true } user
                    ? await links.CreateAsync(user, actor.Name, actor.Address, token)
                    : null,
            cancellationToken
        );
    }

    /// <summary>Mails a link to its user. Sends nothing if the link has ended or the user can't get mail.</summary>
    /// <param name="address">The URL that opens the link.</param>
    /// <param name="sender">The actor's name in the mail.</param>
    public async Task<(bool IsSent, MailFailure? Failure)> SendLinkAsync(
        Actor actor,
        int id,
        string key,
        string address,
        string sender,
        CancellationToken cancellationToken
    )
    {
        RequireOtherUser(actor, id);
        if (await db.Users.WithRights().AsNoTracking().SingleOrDefaultAsync(found => found.Id == id, cancellationToken) is not { } user)
            return (false, null);

        actor.RequireNotOutrankedBy(UserRights.From(user));
        if (!mailer.IsConfigured || !user.CanReceiveMail || (await links.FindAsync(key, cancellationToken))?.UserId != id)
            return (false, null);

        var invitation = new Invitation((await shop.ReadAsync(cancellationToken)).Name, sender, Roles.Describe(user));
        var failure = await mailer.TrySendInvitationAsync(user, address, invitation);
        return (failure is null, failure);
    }

    /// <param name="session">The ID of the session to end; null for all sessions.</param>
    /// <returns>The number of ended sessions; null if the user doesn't exist.</returns>
    public Task<int?> EndSessionsAsync(Actor actor, int id, string? session, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ChangeUsers);
        return db.InTransactionAsync<int?>(
            async token =>
            {
                if (await db.LockUserForAsync(actor, id, token) is not { } user)
                    return null;

                var count = 0;
                if (session is null)
                    count = await sessions.EndAllAsync(id, token);
                else if ((await sessions.ListAsync(user, token)).Exists(open => open.Id == session))
                    count = await sessions.EndAsync(session, token);
                audit.Add(actor, AuditKind.SessionsRevoked, AuditText.FromUser(user.Label), AuditPhrase.SessionsEnded.With(count));
                await db.SaveChangesAsync(token);
                return count;
            },
            cancellationToken
        );
    }

    /// <summary>Deletes the failed sign-ins from all addresses and browsers.</summary>
    /// <returns>False if the user doesn't exist.</returns>
    public Task<bool> UnlockAsync(Actor actor, int id, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ChangeUsers);
        return db.InTransactionAsync(
            async token =>
            {
                if (await db.LockUserForAsync(actor, id, token) is not { } user)
                    return false;

                await failures.ResetAllAsync(users.NormalizeName(user.Label)!, token);
                audit.Add(actor, AuditKind.UserChanged, AuditText.FromUser(user.Label), AuditPhrase.SignInUnlocked);
                await db.SaveChangesAsync(token);
                return true;
            },
            cancellationToken
        );
    }

    /// <inheritdoc cref="ProviderLogins.DisconnectAsync" path="/summary"/>
    /// <returns>False if they weren't connected; null if the user doesn't exist.</returns>
    public Task<bool?> DisconnectAsync(
        Actor actor,
        int id,
        string? issuer,
        string? subject,
        string currentSession,
        CancellationToken cancellationToken
    )
    {
        actor.Require(Permissions.ChangeUsers);
        return db.InTransactionAsync<bool?>(
            async token =>
                await db.LockUserForAsync(actor, id, token) is null
                    ? null
                    : await logins.DisconnectAsync(actor, id, issuer, subject, currentSession, token),
            cancellationToken
        );
    }

    /// <summary>Users must enter their current password to get a new one, so that an open session isn't enough.</summary>
    private static void RequireOtherUser(Actor actor, int id)
    {
        actor.Require(Permissions.ChangeUsers);
        if (id == actor.Id)
            throw new ForbiddenException("Users change their own password with the current one.");
    }
}
