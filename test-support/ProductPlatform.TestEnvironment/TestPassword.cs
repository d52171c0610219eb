using Admin.Data.Users;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;

namespace ProductPlatform.TestEnvironment;

/// <summary>The password of all test users, with a hash that is fast to check. In production, hashing is slow by design.</summary>
internal static class TestPassword
{
    internal const string Text = "Quite-a-long-1-for-tests";

    internal static readonly PasswordHasherOptions Hashing = new() { IterationCount = 1000 };

    private static readonly Lazy<string> LazyHash = new(() =>
        new PasswordHasher<User>(Options.Create(Hashing)).HashPassword(new User { Name = "", Email = "" }, Text)
    );

    internal static string Hash => LazyHash.Value;
}
