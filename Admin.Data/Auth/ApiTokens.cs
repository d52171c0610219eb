using System.Buffers.Text;
using System.Text;

namespace Admin.Data.Auth;

/// <summary>A valid token and the rights of its owner.</summary>
/// <param name="Owner">The current rights of the owner. A token never has more rights than its owner.</param>
public sealed record ValidToken(int Id, string Name, IReadOnlyList<string> Scopes, UserRights Owner);

/// <summary>
/// Creates, finds and revokes API tokens. Each request reads the token and its owner from the database, so a revocation or a removed
/// permission takes effect immediately on every replica. A key is looked up by its hash, so response times reveal nothing about stored
/// keys.
/// </summary>
public sealed class ApiTokens(AdminDbContext db, TimeProvider time)
{
    private const string KeyPrefix = "ppt_";
    private const int PrefixLength = 10;

    private static readonly TimeSpan LastUsedInterval = TimeSpan.FromMinutes(1);

    private DateTime Now => time.GetUtcNow().UtcDateTime;

    /// <summary>Adds a token, which the caller saves together with its changes, and returns the key. The key can't be read again.</summary>
    public (ApiToken Token, string Key) Add(string name, IEnumerable<string> scopes, int ownerId, DateTime? expiresAt)
    {
        var key = KeyPrefix + Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(32));
        var token = new ApiToken
        {
            Name = name,
            Prefix = key[..PrefixLength],
            Hash = ComputeHash(key),
            Scopes = string.Join(' ', scopes),
            OwnerId = ownerId,
            CreatedAt = Now,
            ExpiresAt = expiresAt,
        };
        db.ApiTokens.Add(token);
        return (token, key);
    }

    /// <summary>Finds a token that is neither revoked nor expired and whose owner is allowed to sign in.</summary>
    public async Task<ValidToken?> FindAsync(string key, CancellationToken cancellationToken)
    {
        var now = Now;
        var hash = ComputeHash(key);
        var token = await db
            .ApiTokens.AsNoTracking()
            .Include(found => found.Owner)
            .SingleOrDefaultAsync(
                found =>
                    found.Hash == hash
                    && found.RevokedAt == null
                    && (found.ExpiresAt == null || found.ExpiresAt > now)
                    && found.Owner!.IsActive
                    && found.Owner.IsStaff,
                cancellationToken
            );
        if (token is null)
            return null;

        if (token.LastUsedAt is null || now - token.LastUsedAt > LastUsedInterval)
        {
            await db.TryWriteAsync(
                saving =>
                    db.ApiTokens.Where(used => used.Id == token.Id)
                        .ExecuteUpdateAsync(change => change.SetProperty(used => used.LastUsedAt, now), saving),
                cancellationToken
            );
        }

        var rights = await UserRights.ReadAsync(db, token.Owner!, cancellationToken);
        return new ValidToken(token.Id, token.Name, token.Scopes.Split(' ', StringSplitOptions.RemoveEmptyEntries), rights);
    }

    /// <summary>Revokes a token. The caller saves the change.</summary>
    public void Revoke(ApiToken token) => token.RevokedAt ??= Now;

    private static byte[] ComputeHash(string key) => SHA256.HashData(Encoding.UTF8.GetBytes(key));
}
