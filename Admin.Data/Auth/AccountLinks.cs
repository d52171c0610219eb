using System.Buffers.Text;
using System.Text;
using Admin.Data.Audit;
using ProductPlatform.Database.Searching;

namespace Admin.Data.Auth;

/// <summary>Creates and uses links that work once. Only a hash of the key is stored, so a copy of the table can't be used.</summary>
public sealed class AccountLinks(AdminDbContext db, AuditLog audit, IHostEnvironment environment, TimeProvider time)
{
    /// <summary>How long an invitation is valid.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(7);

    /// <summary>How long a link is valid that a user has asked for.</summary>
    private static readonly TimeSpan RequestedLifetime = TimeSpan.FromHours(1);

    /// <summary>The maximum number of valid links that a user has asked for.</summary>
    private const int MaxRequested = 3;

    private DateTime Now => time.GetUtcNow().UtcDateTime;

    /// <summary>Creates a link with which the user chooses a password, and returns its key. Earlier links of the user stop working.</summary>
    /// <param name="address">The IP address of the actor, for the audit log.</param>
    public Task<string> CreateAsync(User user, string actor, string? address, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                await db.AccountLinks.Where(link => link.UserId == user.Id).ExecuteDeleteAsync(token);
                audit.Add(AuditKind.UserChanged, actor, address, AuditText.FromUser(user.Label), AuditPhrase.PasswordLinkCreated);
                return await SaveAsync(user.Id, AccountLinkKind.NewPassword, NewKey(), Lifetime, token);
            },
            cancellationToken
        );

    /// <summary>Whether a user can get another link for a forgotten password. The limit protects the mailbox.</summary>
    public async Task<bool> CanRequestAsync(int userId, CancellationToken cancellationToken)
    {
        var (now, end) = (Now, Now + RequestedLifetime);
        return await db.AccountLinks.CountAsync(
                link => link.UserId == userId && link.ExpiresAt > now && link.ExpiresAt <= end,
                cancellationToken
            ) < MaxRequested;
    }

    /// <summary>
    /// Creates a link for a forgotten password and returns its key. Earlier links keep working, because anybody can ask for a link.
    /// </summary>
    public Task<string> RequestAsync(User user, string address, CancellationToken cancellationToken)
    {
        // Anybody can request a link, so the user isn't the actor.
        audit.Add(AuditKind.UserChanged, "sign-in page", address, AuditText.FromUser(user.Label), AuditPhrase.ForgottenLinkCreated);
        return SaveAsync(user.Id, AccountLinkKind.NewPassword, NewKey(), RequestedLifetime, cancellationToken);
    }

    public Task DeleteAsync(string key, CancellationToken cancellationToken)
    {
        var hash = ComputeHash(key);
        return db.AccountLinks.Where(link => link.Hash == hash).ExecuteDeleteAsync(cancellationToken);
    }

    /// <summary>Stores a link that signs the user in, in this environment only. It replaces all earlier sign-in links.</summary>
    public Task StoreSignInAsync(User user, string key, string actor, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                await db.AccountLinks.Where(link => link.Kind == AccountLinkKind.SignIn).ExecuteDeleteAsync(token);
                audit.Add(AuditKind.UserChanged, actor, null, AuditText.FromUser(user.Label), AuditPhrase.SignInLinkCreated);
                return await SaveAsync(user.Id, AccountLinkKind.SignIn, key, Lifetime, token);
            },
            cancellationToken
        );

    /// <summary>Returns the link with its user; null if it has been used or has expired, or if its account has changed.</summary>
    public async Task<AccountLink?> FindAsync(string key, CancellationToken cancellationToken)
    {
        var (hash, now) = (ComputeHash(key), Now);
        var found = await db
            .AccountLinks.AsNoTracking()
            .Include(link => link.User)
            .SingleOrDefaultAsync(
                link => link.Hash == hash && link.ExpiresAt > now && link.User!.IsActive && link.User.IsStaff,
                cancellationToken
            );
        if (found is null || !WorksInThisEnvironment(found))
            return null;

        var current = await AccountStates.ReadHashAsync(db, found.UserId, cancellationToken);
        return found.AccountHash?.SequenceEqual(current) == true ? found : null;
    }

    /// <summary>Returns the users who have a working link for a new password, each with the time at which the last one expires.</summary>
    public async Task<Dictionary<int, DateTime>> ListOpenAsync(CancellationToken cancellationToken)
    {
        var now = Now;
        var links = await db
            .AccountLinks.AsNoTracking()
            .Where(link => link.Kind == AccountLinkKind.NewPassword && link.ExpiresAt > now && link.User!.IsActive && link.User.IsStaff)
            .ToListAsync(cancellationToken);
        if (links.Count == 0)
            return [];

        var hashes = await AccountStates.ReadHashesAsync(db, links.ConvertAll(link => link.UserId), cancellationToken);
        return links
            .Where(link => link.AccountHash?.SequenceEqual(hashes.GetValueOrDefault(link.UserId, [])) == true)
            .GroupBy(link => link.UserId)
            .ToDictionary(user => user.Key, user => user.Max(link => link.ExpiresAt));
    }

    /// <summary>Makes a link and the others of its user invalid. Returns false if another request has used it first.</summary>
    public async Task<bool> UseAsync(AccountLink link, CancellationToken cancellationToken)
    {
        if (await db.AccountLinks.Where(found => found.Id == link.Id).ExecuteDeleteAsync(cancellationToken) == 0)
            return false;

        await db.AccountLinks.Where(other => other.UserId == link.UserId).ExecuteDeleteAsync(cancellationToken);
        return true;
    }

    private bool WorksInThisEnvironment(AccountLink link) =>
        link.Kind != AccountLinkKind.SignIn || environment.IsEnvironment(link.Environment ?? Environments.Development);

    /// <summary>Saves a link together with the added audit entry, and returns the key.</summary>
    private async Task<string> SaveAsync(
        int userId,
        AccountLinkKind kind,
        string key,
        TimeSpan lifetime,
        CancellationToken cancellationToken
    )
    {
        var link = new AccountLink
        {
            Hash = ComputeHash(key),
            Kind = kind,
            UserId = userId,
            ExpiresAt = Now + lifetime,
            AccountHash = await AccountStates.ReadHashAsync(db, userId, cancellationToken),
            Environment = environment.EnvironmentName,
        };
        db.AccountLinks.Add(link);
        await db.SaveChangesAsync(cancellationToken);
        return key;
    }

    private static string NewKey() => Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(32));

    private static byte[] ComputeHash(string key) => SHA256.HashData(Encoding.UTF8.GetBytes(key));
}
