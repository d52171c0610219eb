using System.Text;
using Microsoft.AspNetCore.Identity.EntityFrameworkCore;
using ProductPlatform.Database.Searching;

namespace Admin.Data.Auth;

/// <summary>
/// Identity's user store, with one hashed row for each recovery code. The default store keeps all codes in one value, as plain text.
/// </summary>
internal sealed class SecondFactorStore(AdminDbContext db, IdentityErrorDescriber errors)
    : UserOnlyStore<User, AdminDbContext, int>(db, errors)
{
    public override Task<string?> GetAuthenticatorKeyAsync(User user, CancellationToken cancellationToken) =>
        Task.FromResult(user.AuthenticatorKey);

    public override Task SetAuthenticatorKeyAsync(User user, string key, CancellationToken cancellationToken)
    {
        user.AuthenticatorKey = key;
        return Task.CompletedTask;
    }

    public override Task<int> CountCodesAsync(User user, CancellationToken cancellationToken) =>
        FindCodes(user).CountAsync(cancellationToken);

    public override async Task ReplaceCodesAsync(User user, IEnumerable<string> recoveryCodes, CancellationToken cancellationToken)
    {
        await FindCodes(user).ExecuteDeleteAsync(cancellationToken);
        Context.AddRange(recoveryCodes.Select(code => new RecoveryCode { UserId = user.Id, Hash = ComputeHash(user, code) }));
    }

    /// <summary>Only one of several concurrent requests can delete the row.</summary>
    public override async Task<bool> RedeemCodeAsync(User user, string code, CancellationToken cancellationToken)
    {
        var hash = ComputeHash(user, code);
        return await FindCodes(user).Where(stored => stored.Hash == hash).ExecuteDeleteAsync(cancellationToken) > 0;
    }

    private IQueryable<RecoveryCode> FindCodes(User user) => Context.Set<RecoveryCode>().Where(code => code.UserId == user.Id);

    // A change of this format makes all stored codes invalid.
    private static byte[] ComputeHash(User user, string code) =>
        SHA256.HashData(Encoding.UTF8.GetBytes(FormattableString.Invariant($"{user.Id}:{SecondFactors.Normalize(code)}")));
}
