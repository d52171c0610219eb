using System.Diagnostics.Metrics;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Mvc.ViewFeatures;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace Admin.Api.Dashboard.SignIn;

/// <summary>
/// Signs users in to the dashboard. The response and its duration don't reveal whether the name, the password or the account is wrong, or
/// whether there were too many attempts.
/// </summary>
internal sealed class PasswordSignIn(
    AdminDbContext db,
    UserManager<User> users,
    PasswordVerifier passwords,
    SignInFailures failures,
    DeviceCookie devices,
    Sessions sessions,
    AuditLog audit,
    SignInMetrics metrics,
    ITempDataDictionaryFactory data,
    TimeProvider time
)
{
    private static readonly byte[] DisguiseKey = RandomNumberGenerator.GetBytes(32);

    /// <summary>Checks a password, and returns its user; null if the sign-in is refused. The user may still have to enter a code.</summary>
    internal async Task<User?> CheckAsync(HttpContext context, string name, string password)
    {
        var cancellationToken = context.RequestAborted;
        var address = ClientAddress.From(context);
        var user = await FindAsync(name, cancellationToken);
        // The attempts with the user name and with the email address have the same count.
        var account = user is null ? Disguise(users.NormalizeName(name)) : user.NormalizedUserName ?? users.NormalizeName(user.Email)!;
        var device = user is null ? null : devices.Find(context, user.Id);
        var attempt = await failures.TryAddAttemptAsync(account, address, device, user is { HasSecondFactor: true }, cancellationToken);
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
            metrics.Refused(reason!);
            await audit.WriteRefusalAsync(user, address, reason!);
            return null;
        }

        await failures.AcceptPasswordAsync(attempt!, user, cancellationToken);
        // Replace the hash only after a successful sign-in, so that a rejected sign-in takes the same time with a correct password.
        if (result == PasswordVerificationResult.SuccessRehashNeeded)
            await passwords.ReplaceHashAsync(user, password, cancellationToken);
        return user;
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

    /// <summary>Starts a session for a user who has proved the identity.</summary>
    /// <param name="proof">For a user with a second factor, a session with only a password gives no access.</param>
    /// <param name="issuer">The OpenID Connect provider that has identified the user; null if the dashboard did.</param>
    internal async Task StartAsync(
        HttpContext context,
        User user,
        SignInProof proof,
        CancellationToken cancellationToken,
        string? issuer = null
    )
    {
        var address = ClientAddress.From(context);
        var session = await db.InTransactionAsync(
            async token =>
            {
                var now = time.GetUtcNow().UtcDateTime;
                // A session requires a security stamp. Users that were added with SQL don't have one.
                var stamp = Guid.NewGuid().ToString();
                await db
                    .Users.Where(found => found.Id == user.Id)
                    .ExecuteUpdateAsync(
                        change =>
                            change
                                .SetProperty(found => found.LastLogin, now)
                                .SetProperty(found => found.SecurityStamp, found => found.SecurityStamp ?? stamp),
                        token
                    );
                user.SecurityStamp ??= await db
                    .Users.Where(found => found.Id == user.Id)
                    .Select(found => found.SecurityStamp)
                    .SingleAsync(token);
                audit.Add(AuditKind.SignedIn, user.Label, address, AuditText.FromUser(user.Label), Describe(proof, issuer));
                return await sessions.StartAsync(user, proof, address, context.Request.Headers.UserAgent.ToString(), token);
            },
            cancellationToken
        );
        await SessionCookie.SignInAsync(context, user, session);
        // After a redirect from another site, the request lacks the browser's device cookie, so don't replace it.
        if (issuer is null)
            devices.Add(context, user.Id);
        if (proof == SignInProof.RecoveryCode)
            await WarnAboutRecoveryAsync(context, user);
    }

    private static AuditText? Describe(SignInProof proof, string? issuer) =>
        proof switch
        {
            SignInProof.Provider => AuditPhrase.WithProvider.With(issuer!),
            SignInProof.AppCode => AuditPhrase.WithAppCode.With(),
            SignInProof.RecoveryCode => AuditPhrase.WithRecoveryCode.With(),
            _ => null,
        };

    private async Task WarnAboutRecoveryAsync(HttpContext context, User user)
    {
        var left = await users.CountRecoveryCodesAsync(user);
        var count = Counted(left, "You have {0} recovery code left.", "You have {0} recovery codes left.");
        var advice = T("If you have lost your authenticator app, replace it now in {0}.");
        data.GetTempData(context).Add(Flash.Warn(count + " " + advice, T("My account")) with { Url = Addresses.Root + "/account" });
    }
}

/// <summary>Counts refused sign-ins by reason. A high number indicates password guessing.</summary>
internal sealed class SignInMetrics(IMeterFactory meters)
{
    private static readonly AuditPhrase[] Reasons =
    [
        AuditPhrase.TooManyFailures,
        AuditPhrase.NoSuchAccount,
        AuditPhrase.WrongPassword,
        AuditPhrase.WrongCode,
        AuditPhrase.NotActive,
        AuditPhrase.NotStaff,
    ];

    private readonly Counter<long> _refused = meters
        .Create("ProductPlatform.SignIn")
        .CreateCounter<long>("signin.refused", "{try}", "Refused tries to sign in, by reason.")
        .StartAtZero("reason", Reasons.Select(GetName).Concat(Enum.GetValues<ProviderRefusal>().Select(GetName)));

    internal void Refused(AuditPhrase reason) => Count(GetName(reason));

    internal void Refused(ProviderRefusal reason) => Count(GetName(reason));

    private static string GetName(AuditPhrase reason) => reason.Code.Replace('-', ' ');

    private static string GetName(ProviderRefusal reason) => $"provider: {reason}";

    private void Count(string reason) => _refused.Add(1, new KeyValuePair<string, object?>("reason", reason));
}
