using System.Globalization;

namespace Admin.Data.Auth;

/// <summary>
/// Checks and changes the second factor of a user: the key of an authenticator app, and recovery codes. Call these methods in
/// <see cref="Accounts.ApplyAsync"/> with a tracked user, so that a refused change doesn't use up a code.
/// </summary>
public sealed class SecondFactors(AdminDbContext db, UserManager<User> users, TimeProvider time)
{
    public const int RecoveryCodeCount = 10;

    private const int AppCodeLength = 6;

    /// <summary>Identity accepts a code for 150 seconds. The remaining time allows for servers whose clocks differ.</summary>
    private static readonly TimeSpan UsedCodeLifetime = TimeSpan.FromMinutes(10);

    /// <summary>Uses up a code of the app or a recovery code, and returns its kind; null if it is wrong or was already used.</summary>
    public async Task<SignInProof?> UseCodeAsync(User user, string code, CancellationToken cancellationToken)
    {
        if (!user.HasSecondFactor)
            return null;
        if (await UseAppCodeAsync(user, code, cancellationToken))
            return SignInProof.AppCode;

        return (await users.RedeemTwoFactorRecoveryCodeAsync(user, code)).Succeeded ? SignInProof.RecoveryCode : null;
    }

    /// <summary>Gives the user a new key, and uses up a code of it. If the code is wrong, the caller must roll back.</summary>
    public Task<bool> TrySetKeyAsync(User user, string key, string code, CancellationToken cancellationToken)
    {
        user.AuthenticatorKey = key;
        return UseAppCodeAsync(user, code, cancellationToken);
    }

    /// <summary>Replaces the recovery codes and saves the user. Returns the new codes; null if the user can't be saved.</summary>
    public async Task<IReadOnlyList<string>?> RenewRecoveryCodesAsync(User user) =>
        (await users.GenerateNewTwoFactorRecoveryCodesAsync(user, RecoveryCodeCount))?.ToList();

    /// <summary>Removes the key and the recovery codes, and ends the user's sessions.</summary>
    public async Task<IdentityResult> RemoveAsync(User user, CancellationToken cancellationToken)
    {
        user.AuthenticatorKey = null;
        await db.Set<RecoveryCode>().Where(code => code.UserId == user.Id).ExecuteDeleteAsync(cancellationToken);
        return await users.UpdateSecurityStampAsync(user);
    }

    /// <summary>Removes the spaces and hyphens with which codes are shown, and ignores case.</summary>
    internal static string Normalize(string code) => string.Concat(code.Where(char.IsLetterOrDigit)).ToUpperInvariant();

    /// <summary>Identity's provider accepts a code any number of times, so this method records it.</summary>
    private async Task<bool> UseAppCodeAsync(User user, string code, CancellationToken cancellationToken)
    {
        var digits = Normalize(code);
        if (
            digits.Length != AppCodeLength
            || !int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            || !await users.VerifyTwoFactorTokenAsync(user, TokenOptions.DefaultAuthenticatorProvider, digits)
        )
        {
            return false;
        }

        var now = time.GetUtcNow().UtcDateTime;
        await db.Set<UsedCode>().Where(used => used.UserId == user.Id && used.ExpiresAt < now).ExecuteDeleteAsync(cancellationToken);
        var inserted = await db.Database.ExecuteSqlAsync(
            $"INSERT IGNORE INTO used_codes (user_id, code, expires_at) VALUES ({user.Id}, {number}, {now + UsedCodeLifetime})",
            cancellationToken
        );
        return inserted > 0;
    }
}
