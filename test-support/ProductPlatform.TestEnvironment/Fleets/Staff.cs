using Admin.Data.Auth;
using Admin.Data.Users;

namespace ProductPlatform.TestEnvironment.Fleets;

/// <summary>Creates superusers and signs them in, for requests to the dashboard.</summary>
internal static class Staff
{
    /// <returns>The user's ID.</returns>
    internal static async Task<int> AddAsync(Scenario scenario, string userName)
    {
        await using var db = scenario.OpenAdmin();
        var added = db.Users.Add(
            new User
            {
                Name = userName,
                UserName = userName,
                NormalizedUserName = userName.ToUpperInvariant(),
                Email = $"{userName}@example.com",
                NormalizedEmail = $"{userName}@example.com".ToUpperInvariant(),
                PasswordHash = TestPassword.Hash,
                SecurityStamp = Guid.NewGuid().ToString(),
                IsStaff = true,
                IsSuperuser = true,
            }
        );
        await db.SaveChangesAsync();
        return added.Entity.Id;
    }

    /// <summary>Returns a token with which a new superuser can write through <c>/api/v2</c>.</summary>
    internal static async Task<string> AddTokenAsync(Scenario scenario)
    {
        await using var db = scenario.OpenAdmin();
        var owner = await AddAsync(scenario, $"client-{Guid.NewGuid():N}");
        var (_, key) = new ApiTokens(db, TimeProvider.System).Add("load", ["products:write"], owner, expiresAt: null);
        await db.SaveChangesAsync();
        return key;
    }

    /// <summary>Signs in and returns the cookies as a request header.</summary>
    internal static async Task<string> SignInAsync(Uri adminApi, string userName)
    {
        using var visitor = new Visitor(adminApi);
        return await visitor.SignInAsync(userName, TestPassword.Text) is not null
            ? visitor.CookieHeader
            : throw new InvalidOperationException($"{userName} cannot sign in.");
    }
}
