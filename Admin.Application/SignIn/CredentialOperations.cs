using Admin.Application.Users;

namespace Admin.Application.SignIn;

/// <summary>What a signed-in user has entered to prove the identity again.</summary>
/// <param name="Session">The ID of the user's current session.</param>
public sealed record IdentityProof(SignInClient Client, string Session, string? Password, string? Code = null);

/// <summary>What a signed-in user can do with a second factor, and what the user must enter for it.</summary>
/// <param name="NeedsPassword">False for users who signed in with a link, because they don't know the initial password.</param>
/// <param name="IsFactorRequired">Whether the installation requires a second factor.</param>
public sealed record CredentialState(User Account, bool NeedsPassword, bool NeedsCode, bool IsFactorRequired)
{
    /// <summary>A user without a password signs in only with the provider, where the dashboard asks for no code.</summary>
    public bool CanSetUp => Account.PasswordHash is not null;

    public bool CanRenewCodes => Account.HasSecondFactor;

    public bool CanTurnOff => Account.HasSecondFactor && !IsFactorRequired;
}

/// <summary>
/// Changes passwords and second factors, for which the actor proves the identity again. Call these methods outside of a transaction,
/// because they commit an attempt before they check it.
/// </summary>
public sealed class CredentialOperations(
    AdminDbContext db,
    UserManager<User> users,
    Accounts accounts,
    PasswordHashing passwords,
    PasswordVerifier verifier,
    CredentialCheck credentials,
    SecondFactors factors,
    Sessions sessions,
    SignInFailures failures,
    AuditLog audit,
    IOptions<SignInLimits> settings,
    TimeProvider time
)
{
    /// <summary>How long the recovery code of a sign-in also counts as the proof here. It may have been the user's last one.</summary>
    private static readonly TimeSpan RecoveryPeriod = TimeSpan.FromMinutes(15);

    public async Task<CredentialState> ReadStateAsync(Actor actor, string currentSession, CancellationToken cancellationToken)
    {
        var account = await db.Users.AsNoTracking().SingleAsync(user => user.Id == actor.Id, cancellationToken);
        var since = time.GetUtcNow().UtcDateTime - RecoveryPeriod;
        var isRecovering = await db.Sessions.AnyAsync(
            session => session.Id == currentSession && session.Proof == SignInProof.RecoveryCode && session.StartedAt > since,
            cancellationToken
        );
        return new CredentialState(
            account,
            NeedsPassword: account.PasswordHash is not null && !await db.HasInitialPasswordAsync(account.Id, cancellationToken),
            NeedsCode: account.HasSecondFactor && !isRecovering,
            settings.Value.RequireSecondFactor
        );
    }

    /// <summary>Changes the actor's password, and ends the other sessions. The proof needs no code.</summary>
    public async Task<InputErrors> ChangePasswordAsync(
        Actor actor,
        IdentityProof proof,
        NewPassword newPassword,
        CancellationToken cancellationToken
    )
    {
        var errors = new InputErrors();
        var account = await db.Users.AsNoTracking().SingleAsync(user => user.Id == actor.Id, cancellationToken);
        if (
            !await db.HasInitialPasswordAsync(actor.Id, cancellationToken)
            && await credentials.FindPasswordErrorAsync(proof.Client, account, proof.Password, cancellationToken) is { } error
        )
        {
            errors.Add("current", error);
        }

        if (newPassword.Check(errors) is not { } password)
            return errors;
        if (await verifier.VerifyAsync(account, password, cancellationToken) != PasswordVerificationResult.Failed)
            return errors.Add("password", T("This is your current password. Choose another one."));

        var hash = await passwords.HashAsync(password, cancellationToken);
        var result = await accounts.ApplyAsync(
            async () =>
            {
                var user = await db.Users.SingleAsync(found => found.Id == actor.Id, cancellationToken);
                audit.Add(actor, AuditKind.PasswordChanged, AuditText.FromUser(user.Label), AuditPhrase.ByUser);
                var changed = await accounts.SetPasswordAsync(user, password, hash);
                if (changed.Succeeded)
                    await sessions.EndOthersAsync(proof.Session, user, cancellationToken);
                return changed;
            },
            cancellationToken
        );
        return result.ToErrors();
    }

    /// <summary>Returns the key that a session offers for an authenticator app. It stays the same until it is confirmed.</summary>
    public Task<string> OfferKeyAsync(string currentSession, CancellationToken cancellationToken) =>
        sessions.KeepOfferedKeyAsync(currentSession, users.GenerateNewAuthenticatorKey(), cancellationToken);

    /// <summary>Makes the offered key the actor's second factor, and ends the other sessions.</summary>
    /// <param name="confirmation">A code of the offered key, which shows that the app has it.</param>
    /// <returns>The new recovery codes.</returns>
    public async Task<OperationResult<IReadOnlyList<string>>> SetUpSecondFactorAsync(
        Actor actor,
        IdentityProof proof,
        string? confirmation,
        CancellationToken cancellationToken
    )
    {
        var key = await sessions.FindOfferedKeyAsync(proof.Session, cancellationToken);
        IReadOnlyList<string>? codes = null;
        var result = await ApplyAsync(actor, proof, state => state.CanSetUp && key is not null, SaveAsync, cancellationToken);
        return result.With(codes);

        async Task<IdentityResult> SaveAsync(User user)
        {
            var change = user.HasSecondFactor ? AuditPhrase.SecondFactorReplaced : AuditPhrase.SecondFactorAdded;
            if (!await factors.TrySetKeyAsync(user, key!, confirmation ?? "", cancellationToken))
            {
                return IdentityResults.Refuse(
                    nameof(confirmation),
                    T("This code doesn't match the key. Check that the clock of your device is right, and enter the current code.")
                );
            }

            audit.Add(actor, AuditKind.UserChanged, AuditText.FromUser(user.Label), change);
            codes = await factors.RenewRecoveryCodesAsync(user);
            if (codes is null || !(await users.UpdateSecurityStampAsync(user)).Succeeded)
                return Conflict();

            await sessions.ConfirmOfferedKeyAsync(proof.Session, cancellationToken);
            await sessions.EndOthersAsync(proof.Session, user, cancellationToken);
            return IdentityResult.Success;
        }
    }

    /// <returns>The new recovery codes.</returns>
    public async Task<OperationResult<IReadOnlyList<string>>> RenewRecoveryCodesAsync(
        Actor actor,
        IdentityProof proof,
        CancellationToken cancellationToken
    )
    {
        IReadOnlyList<string>? codes = null;
        var result = await ApplyAsync(actor, proof, state => state.CanRenewCodes, SaveAsync, cancellationToken);
        return result.With(codes);

        async Task<IdentityResult> SaveAsync(User user)
        {
            audit.Add(actor, AuditKind.UserChanged, AuditText.FromUser(user.Label), AuditPhrase.RecoveryCodesRenewed);
            await sessions.EndRecoveryAsync(proof.Session, cancellationToken);
            codes = await factors.RenewRecoveryCodesAsync(user);
            return codes is null ? Conflict() : IdentityResult.Success;
        }
    }

    /// <summary>Removes the actor's second factor, and ends the other sessions.</summary>
    public async Task<InputErrors> TurnOffSecondFactorAsync(Actor actor, IdentityProof proof, CancellationToken cancellationToken)
    {
        return (await ApplyAsync(actor, proof, state => state.CanTurnOff, RemoveAsync, cancellationToken)).ToErrors();

        async Task<IdentityResult> RemoveAsync(User user)
        {
            audit.Add(actor, AuditKind.UserChanged, AuditText.FromUser(user.Label), AuditPhrase.SecondFactorRemoved);
            var result = await factors.RemoveAsync(user, cancellationToken);
            if (result.Succeeded)
                await sessions.EndOthersAsync(proof.Session, user, cancellationToken);
            return result;
        }
    }

    /// <summary>Removes the second factor of a colleague, and ends the colleague's sessions.</summary>
    public async Task<InputErrors> ResetSecondFactorAsync(Actor actor, IdentityProof proof, int id, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ChangeUsers);
        if (id == actor.Id)
            throw new ForbiddenException("Users can't reset their own second factor.");

        return (await ApplyAsync(actor, proof, _ => true, RemoveAsync, cancellationToken)).ToErrors();

        async Task<IdentityResult> RemoveAsync(User _)
        {
            var colleague = await db.Users.SingleOrDefaultAsync(user => user.Id == id, cancellationToken);
            if (colleague is null || actor.IsOutrankedBy(await UserRights.ReadAsync(db, colleague, cancellationToken)))
                return IdentityResults.Refuse("", T("Nothing was changed."));

            // The colleague has probably tried several codes before asking for help.
            await failures.ResetAllAsync(users.NormalizeName(colleague.Label), cancellationToken);
            await sessions.EndAllAsync(id, cancellationToken);
            audit.Add(actor, AuditKind.UserChanged, AuditText.FromUser(colleague.Label), AuditPhrase.SecondFactorRemoved);
            return await factors.RemoveAsync(colleague, cancellationToken);
        }
    }

    /// <summary>Checks the actor's password and code, and runs a change with the actor's tracked account.</summary>
    private async Task<IdentityResult> ApplyAsync(
        Actor actor,
        IdentityProof proof,
        Predicate<CredentialState> isPossible,
        Func<User, Task<IdentityResult>> change,
        CancellationToken cancellationToken
    )
    {
        var state = await ReadStateAsync(actor, proof.Session, cancellationToken);
        var account = state.Account;
        if (!isPossible(state))
            return Conflict();
        if (
            state.NeedsPassword
            && await credentials.FindPasswordErrorAsync(proof.Client, account, proof.Password, cancellationToken) is { } error
        )
        {
            return IdentityResults.Refuse("current", error);
        }

        return state.NeedsCode
            ? await credentials.ApplyWithCodeAsync(
                proof.Client,
                account,
                proof.Code,
                (user, _) => ChangeIfCurrentAsync(user),
                cancellationToken
            )
            : await accounts.ApplyAsync(
                async () => await ChangeIfCurrentAsync(await db.Users.SingleAsync(user => user.Id == actor.Id, cancellationToken)),
                cancellationToken
            );

        // The proof applies to the account as it was before the check.
        async Task<IdentityResult> ChangeIfCurrentAsync(User user) =>
            user.SecurityStamp == account.SecurityStamp ? await change(user) : Conflict();
    }

    private static IdentityResult Conflict() => IdentityResults.Refuse("", T("Your account has changed in the meantime. Try again."));
}
