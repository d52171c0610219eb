using Admin.Data;
using Admin.Data.Auth;
using Admin.Data.Users;

namespace ProductPlatform.Fixtures.Hosts;

internal static class TokenExtensions
{
    /// <summary>Creates an API token of a new superuser, and returns its key.</summary>
    internal static async Task<string> AddTokenAsync(this AdminDbContext db, string scope)
    {
        var owner = new User
        {
            Name = "u",
            Email = $"{Guid.NewGuid():N}@example.org",
            IsActive = true,
            IsStaff = true,
            IsSuperuser = true,
        };
        db.Users.Add(owner);
        await db.SaveChangesAsync();
        var (_, key) = new ApiTokens(db, TimeProvider.System).Add("test", [scope], owner.Id, expiresAt: null);
        await db.SaveChangesAsync();
        return key;
    }
}
