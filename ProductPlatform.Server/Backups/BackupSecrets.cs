using System.Text;

namespace ProductPlatform.Server.Backups;

/// <summary>The part of a backup that only a server has: its site, its settings, and the files that these name.</summary>
internal static class BackupSecrets
{
    private const string SiteFile = "secrets/server.json";
    private const string NamedFiles = "secrets/files";

    public static Dictionary<string, byte[]> Collect(SettingsFile settings)
    {
        var files = settings
            .Variables.Where(setting => setting.Key.EndsWith("File", StringComparison.OrdinalIgnoreCase) || setting.Key == "SQL_SSL_CA")
            .Where(setting => setting.Value != Paths.BackupStatus && Path.IsPathRooted(setting.Value) && File.Exists(setting.Value))
            .ToDictionary(setting => $"{NamedFiles}/{setting.Key}", setting => File.ReadAllBytes(setting.Value));
        files[SiteFile] = File.ReadAllBytes(Paths.Site);
        files[AccessRule.ServerFile] = Encoding.UTF8.GetBytes(settings.Text);
        return files;
    }

    /// <summary>Returns null if the backup isn't one of a server.</summary>
    public static Site? FindSite(Backup backup) => Files.ReadJson<Site>(backup.GetPath(SiteFile));

    /// <summary>Returns an empty file if the backup isn't one of a server.</summary>
    public static SettingsFile ReadSettings(Backup backup) => new(Files.Read(backup.GetPath(AccessRule.ServerFile)));

    /// <summary>Returns the saved copy of the file that a setting names; null if there is none.</summary>
    public static string? FindFile(Backup backup, string setting) =>
        backup.GetPath($"{NamedFiles}/{setting}") is var path && File.Exists(path) ? path : null;
}
