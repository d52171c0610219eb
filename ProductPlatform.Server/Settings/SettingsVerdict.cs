using System.Security.Cryptography;
using System.Text;
using ProductPlatform.ServiceDefaults;

namespace ProductPlatform.Server.Settings;

/// <summary>The result of the last check of the settings. <c>status</c> shows it, because a check takes seconds.</summary>
/// <param name="FileHash">Identifies the text that was checked, and the version that has checked it. Each version knows other settings.</param>
internal sealed record SettingsVerdict(string FileHash, IReadOnlyList<string> Problems, IReadOnlyList<string> Warnings)
{
    private const string File = $"{Paths.State}/settings-check.json";

    public static string Hash(SettingsFile settings) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{PlatformVersion.Text}\n{settings.Text}")));

    /// <summary>Returns null if these settings weren't checked.</summary>
    public static SettingsVerdict? Find(SettingsFile settings)
    {
        try
        {
            return Files.ReadJson<SettingsVerdict>(File) is { } verdict && verdict.FileHash == Hash(settings) ? verdict : null;
        }
        catch (OperationException)
        {
            // The next check replaces a damaged file.
            return null;
        }
    }

    public void Save() => AtomicFile.WritePrivate(File, Files.ToJson(this));
}
