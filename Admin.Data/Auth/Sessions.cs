using System.Buffers.Text;
using System.ComponentModel.DataAnnotations;
using System.Linq.Expressions;
using System.Text;

namespace Admin.Data.Auth;

/// <summary>The limits of sessions. The defaults are those of NIST SP 800-63B for authenticator assurance level 2.</summary>
public sealed class SessionLimits
{
    public const string SectionName = "Sessions";

    internal static readonly TimeSpan MaxLifetime = TimeSpan.FromDays(30);

    /// <summary>A session ends after this time without a request.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "30.00:00:00")]
    public TimeSpan IdleTimeout { get; set; } = TimeSpan.FromMinutes(30);

    /// <summary>A session ends after this time even if it is in use.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "30.00:00:00")]
    public TimeSpan Lifetime { get; set; } = TimeSpan.FromHours(12);

    /// <summary>The number of event streams that a user can have open in one process.</summary>
    [Range(1, int.MaxValue)]
    public int StreamsPerUser { get; set; } = 16;
}

/// <summary>
/// Starts, checks and ends sessions. Each request reads the session from the database, so the end of a session takes effect immediately on
/// every replica. The session key is stored only in the cookie; the row's ID is a hash of the key, so a copy of the table can't be used to
/// sign in.
/// </summary>
public sealed class Sessions(AdminDbContext db, IOptions<SessionLimits> limits, TimeProvider time)
{
    private static readonly TimeSpan MaxLastSeenInterval = TimeSpan.FromMinutes(1);

    private DateTime Now => time.GetUtcNow().UtcDateTime;

    /// <summary>The interval at which the time of the last use is updated, so that most requests need no write.</summary>
    private TimeSpan LastSeenInterval =>
        limits.Value.IdleTimeout / 30 < MaxLastSeenInterval ? limits.Value.IdleTimeout / 30 : MaxLastSeenInterval;

    private Expression<Func<UserSession, bool>> IsOpen
    {
        get
        {
            var (started, seen) = (Now - limits.Value.Lifetime, Now - limits.Value.IdleTimeout);
            return session => session.StartedAt > started && session.LastSeenAt > seen;
        }
    }

    /// <summary>Starts a session and returns its key for the cookie.</summary>
    public async Task<string> StartAsync(User user, SignInProof proof, string address, string browser, CancellationToken cancellationToken)
    {
        var now = Now;
        var key = Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(32));
        db.Sessions.Add(
            new UserSession
            {
                Id = GetId(key),
                UserId = user.Id,
                Stamp = user.SecurityStamp ?? "",
                Proof = proof,
                StartedAt = now,
                LastSeenAt = now,
                Address = address,
                Browser = browser.Truncate(AuthModel.BrowserLength),
            }
        );
        await db.SaveChangesAsync(cancellationToken);
        return key;
    }

    /// <summary>Finds the session of a cookie's key and its user; null when it has ended or the user can't sign in anymore.</summary>
    /// <param name="isUse">Whether this request counts as a use of the session, which postpones its end.</param>
    public async Task<(UserSession Session, User User)?> FindAsync(string key, bool isUse, CancellationToken cancellationToken)
    {
        var now = Now;
        var id = GetId(key);
        var found = await db
            .Sessions.AsNoTracking()
            .Where(IsOpen)
            .Where(session => session.Id == id)
            .Join(db.Users.AsNoTracking(), session => session.UserId, user => user.Id, (session, user) => new { session, user })
            .Where(pair => pair.session.Stamp == pair.user.SecurityStamp && pair.user.IsActive && pair.user.IsStaff)
            .SingleOrDefaultAsync(cancellationToken);
        if (found is null || !HasEnoughProof(found.session, found.user))
            return null;

        if (isUse && now - found.session.LastSeenAt > LastSeenInterval)
        {
            await db.TryWriteAsync(
                token =>
                    db.Sessions.Where(session => session.Id == id)
                        .ExecuteUpdateAsync(change => change.SetProperty(session => session.LastSeenAt, now), token),
                cancellationToken
            );
        }

        return (found.session, found.user);
    }

    /// <summary>Lists the open sessions of a user, most recently used first.</summary>
    public async Task<List<UserSession>> ListAsync(User user, CancellationToken cancellationToken)
    {
        var open = await db
            .Sessions.AsNoTracking()
            .Where(IsOpen)
            .Where(session => session.UserId == user.Id && session.Stamp == user.SecurityStamp)
            .OrderByDescending(session => session.LastSeenAt)
            .ToListAsync(cancellationToken);
        return open.FindAll(session => HasEnoughProof(session, user));
    }

    /// <summary>
    /// Stores the key that a session offers for an authenticator app, unless it has one, and returns the stored key. A phone can reload the
    /// page while the user is in the app.
    /// </summary>
    public async Task<string> KeepOfferedKeyAsync(string id, string key, CancellationToken cancellationToken)
    {
        await db
            .Sessions.Where(session => session.Id == id && session.OfferedKey == null)
            .ExecuteUpdateAsync(change => change.SetProperty(session => session.OfferedKey, key), cancellationToken);
        return await FindOfferedKeyAsync(id, cancellationToken) ?? key;
    }

    public Task<string?> FindOfferedKeyAsync(string id, CancellationToken cancellationToken) =>
        db.Sessions.Where(session => session.Id == id).Select(session => session.OfferedKey).SingleOrDefaultAsync(cancellationToken);

    /// <summary>Records that the user of a session has entered a code of the offered key.</summary>
    public async Task ConfirmOfferedKeyAsync(string id, CancellationToken cancellationToken)
    {
        var row = db.Sessions.Where(session => session.Id == id);
        await row.ExecuteUpdateAsync(change => change.SetProperty(session => session.OfferedKey, (string?)null), cancellationToken);
        await row.Where(session => session.Proof != SignInProof.Provider)
            .ExecuteUpdateAsync(change => change.SetProperty(session => session.Proof, SignInProof.AppCode), cancellationToken);
    }

    /// <summary>Records that a session has replaced the recovery codes, so that the code of its sign-in proves nothing more.</summary>
    public Task EndRecoveryAsync(string id, CancellationToken cancellationToken) =>
        db
            .Sessions.Where(session => session.Id == id && session.Proof == SignInProof.RecoveryCode)
            .ExecuteUpdateAsync(change => change.SetProperty(session => session.Proof, SignInProof.AppCode), cancellationToken);

    /// <summary>Keeps one session open under the user's new security stamp and ends all other sessions of the user.</summary>
    public async Task EndOthersAsync(string id, User user, CancellationToken cancellationToken)
    {
        await db
            .Sessions.Where(session => session.Id == id && session.UserId == user.Id)
            .ExecuteUpdateAsync(change => change.SetProperty(session => session.Stamp, user.SecurityStamp), cancellationToken);
        await db.Sessions.Where(session => session.UserId == user.Id && session.Id != id).ExecuteDeleteAsync(cancellationToken);
    }

    public Task<int> EndAsync(string id, CancellationToken cancellationToken) =>
        db.Sessions.Where(session => session.Id == id).ExecuteDeleteAsync(cancellationToken);

    public Task<int> EndAllAsync(int userId, CancellationToken cancellationToken) =>
        db.Sessions.Where(session => session.UserId == userId).ExecuteDeleteAsync(cancellationToken);

    /// <summary>A session that began without a code doesn't count for a user with a second factor.</summary>
    private static bool HasEnoughProof(UserSession session, User user) =>
        !user.HasSecondFactor || session.Proof is not (null or SignInProof.Password);

    /// <summary>The key is random, so a slow password hash isn't needed.</summary>
    private static string GetId(string key) => Base64Url.EncodeToString(SHA256.HashData(Encoding.UTF8.GetBytes(key)));
}
