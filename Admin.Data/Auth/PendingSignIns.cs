using System.Buffers.Text;
using System.Text;

namespace Admin.Data.Auth;

/// <summary>A sign-in that has passed the password or a link, and waits for the code of the second factor.</summary>
public sealed class PendingSignIn
{
    /// <summary>The SHA-256 hash of the random key in the cookie.</summary>
    public required byte[] Hash { get; init; }
    public int UserId { get; init; }
    public User? User { get; init; }

    /// <summary>The user's security stamp. The sign-in ends when it changes, for example with a new password.</summary>
    public required string Stamp { get; init; }

    /// <summary>Whether the user has chosen to connect the account with the OpenID Connect provider.</summary>
    public bool ConnectsProvider { get; init; }
    public DateTime ExpiresAt { get; init; }
}

/// <summary>
/// Stores the sign-ins that wait for a code. They aren't sessions, so that nothing can mistake them for one. They aren't encrypted
/// cookies either, because a copy of the database can contain the keys to forge one and so to skip the password.
/// </summary>
public sealed class PendingSignIns(AdminDbContext db, TimeProvider time)
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);

    private DbSet<PendingSignIn> Rows => db.Set<PendingSignIn>();

    private DateTime Now => time.GetUtcNow().UtcDateTime;

    /// <summary>Starts a sign-in and returns its key for the cookie.</summary>
    public async Task<string> StartAsync(User user, bool connectsProvider, CancellationToken cancellationToken)
    {
        var key = Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(32));
        Rows.Add(
            new PendingSignIn
            {
                Hash = ComputeHash(key),
                UserId = user.Id,
                Stamp = user.SecurityStamp ?? "",
                ConnectsProvider = connectsProvider,
                ExpiresAt = Now + Lifetime,
            }
        );
        await db.SaveChangesAsync(cancellationToken);
        return key;
    }

    /// <summary>Returns the sign-in with its user; null if it has ended or the user can't sign in anymore.</summary>
    public Task<PendingSignIn?> FindAsync(string key, CancellationToken cancellationToken)
    {
        var hash = ComputeHash(key);
        return FindOpen(hash).AsNoTracking().Include(signIn => signIn.User).SingleOrDefaultAsync(cancellationToken);
    }

    /// <summary>Ends a sign-in. Returns false if it has already ended.</summary>
    public async Task<bool> EndAsync(PendingSignIn signIn, CancellationToken cancellationToken) =>
        await FindOpen(signIn.Hash).AnyAsync(cancellationToken)
        && await Rows.Where(found => found.Hash == signIn.Hash).ExecuteDeleteAsync(cancellationToken) > 0;

    private IQueryable<PendingSignIn> FindOpen(byte[] hash)
    {
        var now = Now;
        return Rows.Where(signIn => signIn.Hash == hash && signIn.ExpiresAt > now)
            .Where(signIn => signIn.Stamp == signIn.User!.SecurityStamp && signIn.User.IsActive && signIn.User.IsStaff);
    }

    private static byte[] ComputeHash(string key) => SHA256.HashData(Encoding.UTF8.GetBytes(key));
}
