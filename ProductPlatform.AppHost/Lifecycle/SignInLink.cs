using System.Security.Cryptography;

namespace ProductPlatform.AppHost.Lifecycle;

/// <summary>The key of the link that signs the administrator in to the dashboard once after each start.</summary>
internal static class SignInLink
{
    internal static string Key { get; } = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16));

    /// <summary>Passes the key to the process that stores the link. A deployment has none.</summary>
    public static IResourceBuilder<ProjectResource> WithSignInLink(this IResourceBuilder<ProjectResource> migrate) =>
        migrate.ApplicationBuilder.ExecutionContext.IsRunMode ? migrate.WithEnvironment("Admin__SignInKey", Key) : migrate;
}
