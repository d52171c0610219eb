using Microsoft.Extensions.Caching.Memory;
using ProductPlatform.Catalogue;

namespace Admin.Data.Users;

/// <summary>
/// Checks passwords. Every check does the same work, whether the account has an Identity hash, a hash imported from Django, an unusable
/// hash or doesn't exist. So response times don't reveal which accounts exist.
/// </summary>
public sealed class PasswordVerifier(
    AdminDbContext db,
    IPasswordHasher<User> hasher,
    PasswordHashing hashing,
    IOptions<PasswordHasherOptions> options,
    IMemoryCache cache
)
{
    private static readonly TimeSpan CacheDuration = TimeSpan.FromMinutes(1);

    /// <summary>Checks the password of a user. The result is <c>Failed</c> if the user is null.</summary>
    /// <exception cref="HashingBusyException"></exception>
    public async Task<PasswordVerificationResult> VerifyAsync(User? user, string password, CancellationToken cancellationToken)
    {
        var minimum = new HashingWork(options.Value.IterationCount, await MaxImportedIterationsAsync(cancellationToken));
        return await hashing.RunAsync(() => VerifyForms(user?.PasswordHash, password, minimum), cancellationToken);
    }

    /// <summary>Replaces an imported or outdated hash with a new hash of the same password. Sessions stay open.</summary>
    public async Task ReplaceHashAsync(User user, string password, CancellationToken cancellationToken)
    {
        var (id, old) = (user.Id, user.PasswordHash);
        try
        {
            var hash = await hashing.HashAsync(password, cancellationToken);
            await db
                .Users.Where(found => found.Id == id && found.PasswordHash == old)
                .ExecuteUpdateAsync(change => change.SetProperty(found => found.PasswordHash, hash), cancellationToken);
        }
        catch (HashingBusyException)
        {
            // The next sign-in replaces the hash.
        }
    }

    /// <summary>
    /// Operating systems send an accented letter as one character or as two, and an imported hash can be based on either form. All forms
    /// are checked, even after a match, so that the response time depends only on the input.
    /// </summary>
    private PasswordVerificationResult VerifyForms(string? hash, string password, HashingWork minimum) =>
        new[] { password, CanonicalForm.Compose(password), CanonicalForm.Decompose(password) }
            .Distinct(StringComparer.Ordinal)
            .Select(form => Verify(hasher, hash, form, minimum).Result)
            .ToList()
            .Max();

    /// <summary>Returns the result and the work that was done, which is at least <paramref name="minimum"/>.</summary>
    internal static (PasswordVerificationResult Result, HashingWork Spent) Verify(
        IPasswordHasher<User> hasher,
        string? hash,
        string password,
        HashingWork minimum
    )
    {
        var result = hash is null
            ? PasswordVerificationResult.Failed
            : hasher.VerifyHashedPassword(PasswordHashing.AnyUser, hash, password);
        var spent = HashingWork.From(hash);
        var rest = minimum.ComputeRemaining(spent, password);
        return (result, new HashingWork(spent.Sha512 + rest.Sha512, spent.Sha256 + rest.Sha256));
    }

    /// <summary>Returns the highest number of iterations of all imported hashes. The value is cached because imports are rare.</summary>
    internal async Task<int> MaxImportedIterationsAsync(CancellationToken cancellationToken) =>
        await cache.GetOrCreateAsync(nameof(MaxImportedIterationsAsync), async entry =>
        {
            entry.AbsoluteExpirationRelativeToNow = CacheDuration;
            var max = await db
                .Database.SqlQuery<ulong?>(
                    $"""
                    SELECT MAX(iterations) AS Value
                    FROM (SELECT CAST(SUBSTRING_INDEX(SUBSTRING_INDEX(password_hash, '$', 2), '$', -1) AS UNSIGNED) AS iterations
                          FROM users WHERE LEFT(password_hash, CHAR_LENGTH({DjangoHash.Prefix})) = {DjangoHash.Prefix}) AS imported
                    WHERE iterations <= {DjangoHash.MaxIterations}
                    """
                )
                .SingleAsync(cancellationToken);
            return (int)(max ?? 0);
        });
}
