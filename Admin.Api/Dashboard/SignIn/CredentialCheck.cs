using Admin.Languages;

namespace Admin.Api.Dashboard.SignIn;

/// <summary>Checks the password or a code of a known user. Failures count toward the limits of the sign-in.</summary>
internal sealed class CredentialCheck(
    AdminDbContext db,
    UserManager<User> users,
    Accounts accounts,
    PasswordVerifier passwords,
    SecondFactors factors,
    SignInFailures failures,
    DeviceCookie devices,
    AuditLog audit,
    SignInMetrics metrics,
    IOptions<SignInLimits> limits
)
{
    /// <summary>The name of the form field for a code.</summary>
    internal const string CodeField = "code";

    /// <summary>Says how long to wait after too many failures.</summary>
    internal static string DescribePause(SignInLimits limits)
    {
        var (count, time) = (limits.Failures, limits.Window);
        return time.TotalMinutes < 2 ? T("After {0} failed attempts, wait {1} seconds.", count, Numbers.Format(time.TotalSeconds))
            : time.TotalHours < 2 ? T("After {0} failed attempts, wait {1} minutes.", count, Numbers.Format(time.TotalMinutes))
            : T("After {0} failed attempts, wait {1} hours.", count, Numbers.Format(time.TotalHours));
    }

    /// <summary>Checks the current password of a signed-in user. Returns the message for its field; null if it is right.</summary>
    internal async Task<string?> FindPasswordErrorAsync(HttpContext context, User user, string? password)
    {
        var cancellationToken = context.RequestAborted;
        if (await TryAddAttemptAsync(context, user) is not { } attempt)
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
        HttpContext context,
        User user,
        string? code,
        Func<User, SignInProof, Task<IdentityResult>> change
    )
    {
        if (string.IsNullOrWhiteSpace(code))
            return Refuse(T("Enter the code."));

        var cancellationToken = context.RequestAborted;
        if (await TryAddAttemptAsync(context, user) is not { } attempt)
        {
            await RecordRefusalAsync(context, user, AuditPhrase.TooManyFailures);
            return Refuse(DescribePause(limits.Value));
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
            await RecordRefusalAsync(context, user, AuditPhrase.WrongCode);
            return Refuse(T("This code is wrong or was already used."));
        }

        // After a refused change the code stays valid, so it must not reset the count.
        await (
            result.Succeeded
                ? failures.ResetAsync(attempt, CancellationToken.None)
                : failures.WithdrawAsync(attempt, CancellationToken.None)
        );
        return result;
    }

    private static IdentityResult Refuse(string message) =>
        IdentityResult.Failed(new IdentityError { Code = CodeField, Description = message });

    private Task<SignInFailure?> TryAddAttemptAsync(HttpContext context, User user) =>
        failures.TryAddAttemptAsync(
            users.NormalizeName(user.Label)!,
            ClientAddress.From(context),
            devices.Find(context, user.Id),
            user.HasSecondFactor,
            context.RequestAborted
        );

    private Task RecordRefusalAsync(HttpContext context, User user, AuditPhrase reason)
    {
        metrics.Refused(reason);
        var address = ClientAddress.From(context);
        return audit.WriteAsync(
            AuditKind.SignInRefused,
            user.Label,
            address,
            AuditText.FromUser(user.Label),
            reason,
            CancellationToken.None
        );
    }
}
