using System.Security.Cryptography;
using Admin.Application.Users;
using Admin.Languages;

namespace Admin.Application.SignIn;

/// <summary>Checks passwords and codes. Failures count toward the limits of the sign-in.</summary>
public sealed class CredentialCheck(
    AdminDbContext db,
    UserManager<User> users,
    Accounts accounts,
    PasswordVerifier passwords,
    SecondFactors factors,
    SignInFailures failures,
    AuditLog audit,
    SignInMetrics metrics,
    IOptions<SignInLimits> limits
)
{
    private const string CodeField = "code";

    private static readonly byte[] DisguiseKey = RandomNumberGenerator.GetBytes(32);

    /// <summary>Says how long to wait after too many failures.</summary>
    public static string DescribePause(SignInLimits limits)
    {
        var (count, time) = (limits.Failures, limits.Window);
        return time.TotalMinutes < 2 ? T("After {0} failed attempts, wait {1} seconds.", count, Numbers.Format(time.TotalSeconds))
            : time.TotalHours < 2 ? T("After {0} failed attempts, wait {1} minutes.", count, Numbers.Format(time.TotalMinutes))
            : T("After {0} failed attempts, wait {1} hours.", count, Numbers.Format(time.TotalHours));
    }

    /// <summary>
    /// Returns the user with this name and password; null if the sign-in is refused. The duration doesn't reveal whether the name, the
    /// password or the account is wrong, or whether there were too many attempts.
    /// </summary>
    internal async Task<User?> IdentifyAsync(SignInClient client, string name, string password, CancellationToken cancellationToken)
    {
        var user = await FindAsync(name, cancellationToken);
        // The attempts with the user name and with the email address have the same count.
        var account = user is null ? Disguise(users.NormalizeName(name)) : user.NormalizedUserName ?? users.NormalizeName(user.Email)!;
        var device = user is null ? null : client.FindDevice(user.Id);
        var attempt = await failures.TryAddAttemptAsync(
            account,
            client.Address,
            device,
            user is { HasSecondFactor: true },
            cancellationToken
        );
        var result = await passwords.VerifyAsync(user, password, cancellationToken);
        var reason =
            attempt is null ? AuditPhrase.TooManyFailures
            : user is null ? AuditPhrase.NoSuchAccount
            : result == PasswordVerificationResult.Failed ? AuditPhrase.WrongPassword
            : !user.IsActive ? AuditPhrase.NotActive
            : !user.IsStaff ? AuditPhrase.NotStaff
            : null;
        if (reason is not null || user is null)
        {
            await RecordRefusalAsync(client, user, reason!);
            return null;
        }

        await failures.AcceptPasswordAsync(attempt!, user, cancellationToken);
        // Replace the hash only after a successful sign-in, so that a rejected sign-in takes the same time with a correct password.
        if (result == PasswordVerificationResult.SuccessRehashNeeded)
            await passwords.ReplaceHashAsync(user, password, cancellationToken);
        return user;
    }

    /// <summary>Checks the current password of a signed-in user. Returns the message for its field; null if it is right.</summary>
    internal async Task<string?> FindPasswordErrorAsync(
        SignInClient client,
        User user,
        string? password,
        CancellationToken cancellationToken
    )
    {
        if (await TryAddAttemptAsync(client, user, cancellationToken) is not { } attempt)
            return DescribePause(limits.Value);
        if (
            password is not { Length: > 0 and <= NewPassword.MaxLength }
            || await passwords.VerifyAsync(user, password, cancellationToken) == PasswordVerificationResult.Failed
        )
        {
            return T("Your current password was entered incorrectly. Please enter it again.");
        }

        await failures.AcceptPasswordAsync(attempt, user, cancellationToken);
        return null;
    }

    /// <summary>Uses up a code of the app or a recovery code, and runs a change in the same transaction.</summary>
    /// <param name="change">Gets the tracked user and the kind of the code. If it fails, the code stays valid.</param>
    internal async Task<IdentityResult> ApplyWithCodeAsync(
        SignInClient client,
        User user,
        string? code,
        Func<User, SignInProof, Task<IdentityResult>> change,
        CancellationToken cancellationToken
    )
    {
        if (string.IsNullOrWhiteSpace(code))
            return IdentityResults.Refuse(CodeField, T("Enter the code."));

        if (await TryAddAttemptAsync(client, user, cancellationToken) is not { } attempt)
        {
            await RecordRefusalAsync(client, user, AuditPhrase.TooManyFailures);
            return IdentityResults.Refuse(CodeField, DescribePause(limits.Value));
        }

        SignInProof? proof = null;
        var result = await accounts.ApplyAsync(
            async () =>
            {
                var current = await db.Users.SingleOrDefaultAsync(found => found.Id == user.Id, cancellationToken);
                proof = current is null ? null : await factors.UseCodeAsync(current, code, cancellationToken);
                return proof is null ? IdentityResult.Failed() : await change(current!, proof.Value);
            },
            cancellationToken
        );
        if (proof is null)
        {
            await RecordRefusalAsync(client, user, AuditPhrase.WrongCode);
            return IdentityResults.Refuse(CodeField, T("This code is wrong or was already used."));
        }

        // After a refused change the code stays valid, so it must not reset the count.
        await (
            result.Succeeded
                ? failures.ResetAsync(attempt, CancellationToken.None)
                : failures.WithdrawAsync(attempt, CancellationToken.None)
        );
        return result;
    }

    /// <summary>Returns the text under which attempts with an unknown name are counted. That name can be a password.</summary>
    private static string Disguise(string name) => Convert.ToHexString(HMACSHA256.HashData(DisguiseKey, Encoding.UTF8.GetBytes(name)));

    /// <summary>Finds an account by its user name, or an active account by its email address.</summary>
    private async Task<User?> FindAsync(string name, CancellationToken cancellationToken)
    {
        // Both queries always run, so that the response time doesn't reveal which accounts exist.
        var named = await users.FindByNameAsync(name);
        var addressed = await db.Users.SingleOrDefaultAsync(user => user.IsActive && user.Email == name, cancellationToken);
        // The database also ignores accents.
        return named ?? (string.Equals(addressed?.Email, name, StringComparison.OrdinalIgnoreCase) ? addressed : null);
    }

    private Task<SignInFailure?> TryAddAttemptAsync(SignInClient client, User user, CancellationToken cancellationToken) =>
        failures.TryAddAttemptAsync(
            users.NormalizeName(user.Label)!,
            client.Address,
            client.FindDevice(user.Id),
            user.HasSecondFactor,
            cancellationToken
        );

    private Task RecordRefusalAsync(SignInClient client, User? user, AuditPhrase reason)
    {
        metrics.Refused(reason);
        return audit.WriteRefusalAsync(user, client.Address, reason);
    }
}
