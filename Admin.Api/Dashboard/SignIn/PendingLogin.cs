using Admin.Application.SignIn;
using Microsoft.AspNetCore.Mvc.ViewFeatures;

namespace Admin.Api.Dashboard.SignIn;

/// <summary>A person at the provider whom a user can connect with an existing account by signing in with its password.</summary>
/// <param name="Person">The name and the email address of the person, for the sign-in page.</param>
internal sealed record PendingLogin(int UserId, string Issuer, string Subject, string Person, DateTimeOffset ExpiresAt)
{
    private const string Key = "identity";

    /// <summary>The next user of a shared computer must not get this choice.</summary>
    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);

    internal static void Store(ITempDataDictionary data, User user, ProviderIdentity identity, DateTimeOffset now) =>
        data[Key] = JsonSerializer.Serialize(
            new PendingLogin(
                user.Id,
                identity.Issuer,
                identity.Subject,
                string.Join(", ", new[] { identity.Name, identity.Email }.OfType<string>()),
                now + Lifetime
            )
        );

    /// <summary>Returns the pending login; null if there is none or if it has expired.</summary>
    internal static PendingLogin? Find(ITempDataDictionary data, DateTimeOffset now) =>
        data.Peek(Key) is string json && JsonSerializer.Deserialize<PendingLogin>(json) is { } pending && pending.ExpiresAt > now
            ? pending
            : null;

    internal static void Remove(ITempDataDictionary data) => data.Remove(Key);
}
