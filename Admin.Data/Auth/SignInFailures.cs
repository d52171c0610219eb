using System.ComponentModel.DataAnnotations;
using ProductPlatform.Database.Searching;

namespace Admin.Data.Auth;

/// <summary>What a sign-in requires, and the number of failed attempts after which it is locked.</summary>
public sealed class SignInLimits
{
    public const string SectionName = "SignIn";

    private static readonly TimeSpan OneDay = TimeSpan.FromDays(1);

    /// <summary>
    /// The period in which failed attempts are counted. If it exceeds one day, set it for Admin.Worker, too, which deletes older attempts.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "36500.00:00:00")]
    public TimeSpan Window { get; set; } = TimeSpan.FromMinutes(15);

    /// <summary>The limit for one account from one address, or from one browser that the account has signed in with.</summary>
    [Range(1, 1000)]
    public int Failures { get; set; } = 5;

    [Range(1, 100_000)]
    public int FailuresPerAddress { get; set; } = 50;

    /// <summary>
    /// The limit for one account over all addresses. Attempts from browsers that the account has signed in with don't count. The default
    /// values allow 100 failed attempts per hour.
    /// </summary>
    [Range(1, 100_000)]
    public int FailuresPerAccount { get; set; } = 25;

    /// <summary>Whether users who sign in with a password must set up a second factor.</summary>
    public bool RequireSecondFactor { get; set; }

    /// <summary>The time after which failed attempts are deleted.</summary>
    internal TimeSpan RetentionPeriod => Window > OneDay ? Window : OneDay;
}

/// <summary>A failed sign-in attempt. Attempts are counted by account name, whether the account exists or not, and by address.</summary>
public sealed class SignInFailure
{
    public long Id { get; private set; }

    /// <summary>The normalized user name of the attempt, or a keyed hash of a name that no account has.</summary>
    public required string Account { get; init; }

    /// <summary>The client's IP address, or the ID of a browser that this account has signed in with.</summary>
    public required string Address { get; init; }
    public DateTime At { get; init; }
}

/// <summary>The recent failed sign-in attempts of an account.</summary>
/// <param name="Failures">The number of attempts from all addresses.</param>
/// <param name="IsLocked">Whether the account is locked for an address, for a browser or as a whole.</param>
public sealed record SignInState(int Failures, bool IsLocked);

/// <summary>
/// Limits the guessing of passwords and codes. An account is locked for the address that the failed attempts came from. Higher limits
/// apply to each address and to each account as a whole, so an attacker gains little by using many addresses. A browser that the account
/// has signed in with has its own count: attempts from elsewhere don't lock it.
/// </summary>
public sealed class SignInFailures(AdminDbContext db, IOptions<SignInLimits> options, TimeProvider time)
{
    // No IP address begins with this prefix.
    private const string BrowserPrefix = "browser ";

    /// <summary>Counts an attempt before the password or code is checked, so that parallel attempts can't exceed the limit.</summary>
    /// <param name="account">The normalized user name.</param>
    /// <param name="device">The ID of the browser if this account has signed in with it; otherwise null.</param>
    /// <param name="hasSecondFactor">
    /// Whether the account's browsers also have a limit together. Somebody who knew the password before the account got a second factor
    /// could have signed in with any number of browsers.
    /// </param>
    /// <returns>The attempt; null if too many recent attempts have failed.</returns>
    public async Task<SignInFailure?> TryAddAttemptAsync(
        string account,
        string address,
        string? device,
        bool hasSecondFactor,
        CancellationToken cancellationToken
    )
    {
        if (db.Database.CurrentTransaction is not null)
            throw new InvalidOperationException("Parallel attempts wouldn't see this one. Count it outside of a transaction.");

        var now = time.GetUtcNow().UtcDateTime;
        var since = now - options.Value.Window;
        (account, var source) = GetKey(account, address, device);
        var attempt = new SignInFailure
        {
            Account = account,
            Address = source,
            At = now,
        };
        db.SignInFailures.Add(attempt);
        await db.SaveChangesAsync(cancellationToken);

        var recent = db.SignInFailures.AsNoTracking().Where(failure => failure.At > since);
        var ofAccount = recent.Where(failure => failure.Account == account);
        var admitted = await IsWithinAsync(ofAccount.Where(failure => failure.Address == source), options.Value.Failures);
        if (device is null)
        {
            var ofUnknownBrowsers = ofAccount.Where(failure => !failure.Address.StartsWith(BrowserPrefix));
            admitted =
                admitted
                && await IsWithinAsync(recent.Where(failure => failure.Address == source), options.Value.FailuresPerAddress)
                && await IsWithinAsync(ofUnknownBrowsers, options.Value.FailuresPerAccount);
        }
        else if (hasSecondFactor)
        {
            var ofKnownBrowsers = ofAccount.Where(failure => failure.Address.StartsWith(BrowserPrefix));
            admitted = admitted && await IsWithinAsync(ofKnownBrowsers, options.Value.FailuresPerAccount);
        }

        // Attempts during a lockout don't extend it.
        if (!admitted)
            await WithdrawAsync(attempt, cancellationToken);

        db.Entry(attempt).State = EntityState.Detached;
        return admitted ? attempt : null;

        async Task<bool> IsWithinAsync(IQueryable<SignInFailure> failures, int limit) =>
            await failures.CountAsync(cancellationToken) <= limit;
    }

    /// <summary>Ends an attempt with the right password. With a second factor, earlier failures stay: they can be wrong codes.</summary>
    public Task AcceptPasswordAsync(SignInFailure attempt, User user, CancellationToken cancellationToken) =>
        user.HasSecondFactor ? WithdrawAsync(attempt, cancellationToken) : ResetAsync(attempt, cancellationToken);

    /// <summary>Deletes an attempt that hasn't failed. Earlier failures stay.</summary>
    public Task WithdrawAsync(SignInFailure attempt, CancellationToken cancellationToken) =>
        db.SignInFailures.Where(failure => failure.Id == attempt.Id).ExecuteDeleteAsync(cancellationToken);

    /// <summary>Deletes a successful attempt and the failed ones from its address or browser.</summary>
    public Task ResetAsync(SignInFailure attempt, CancellationToken cancellationToken) =>
        db
            .SignInFailures.Where(failure => failure.Account == attempt.Account && failure.Address == attempt.Address)
            .ExecuteDeleteAsync(cancellationToken);

    /// <summary>Returns the recent failed attempts of an account, and whether the account is locked for any address or browser.</summary>
    public async Task<SignInState> GetStateAsync(string account, CancellationToken cancellationToken)
    {
        var since = time.GetUtcNow().UtcDateTime - options.Value.Window;
        account = account.Truncate(User.NameLength);
        var bySource = await db
            .SignInFailures.Where(failure => failure.Account == account && failure.At > since)
            .GroupBy(failure => failure.Address)
            .Select(failures => new { Address = failures.Key, Count = failures.Count() })
            .ToListAsync(cancellationToken);
        var byAddresses = bySource
            .Where(source => !source.Address.StartsWith(BrowserPrefix, StringComparison.Ordinal))
            .Sum(source => source.Count);
        return new SignInState(
            bySource.Sum(source => source.Count),
            bySource.Exists(source => source.Count >= options.Value.Failures) || byAddresses >= options.Value.FailuresPerAccount
        );
    }

    public Task ResetAllAsync(string account, CancellationToken cancellationToken)
    {
        account = account.Truncate(User.NameLength);
        return db.SignInFailures.Where(failure => failure.Account == account).ExecuteDeleteAsync(cancellationToken);
    }

    /// <summary>Shortens the values to the lengths of their columns. Longer names with the same beginning are counted together.</summary>
    private static (string Account, string Source) GetKey(string account, string address, string? device) =>
        (account.Truncate(User.NameLength), (device is null ? address : BrowserPrefix + device).Truncate(AuthModel.AddressLength));
}
