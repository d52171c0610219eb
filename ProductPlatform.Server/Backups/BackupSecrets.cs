namespace ProductPlatform.Server.Backups;

/// <summary>The part of a backup that only a server has: its site, its settings, and the files that these name.</summary>
internal static class BackupSecrets
{
    private const string SiteFile = "secrets/server.json";
    private const string Settings = "secrets/productplatform.env";
    private const string NamedFiles = "secrets/files";

    /// <summary>The beginnings of the settings that describe one machine or select its data. A restore never takes them over.</summary>
    private static readonly string[] Local =
    [
        "ConnectionStrings__",
        "SQL_",
        "SECRET_NAME",
        "RABBIT_MQ_URL",
        "Messaging__",
        "Pictures__Folder",
        "Proxy__",
        "Storefront__Address",
        "AllowedHosts",
        "services__",
        "Backups__",
        "Server__BackupFolder",
    ];

    public static Dictionary<string, byte[]> Collect(SettingsFile settings)
    {
        var files = settings
            .Variables.Where(setting => setting.Key.EndsWith("File", StringComparison.OrdinalIgnoreCase) || setting.Key == "SQL_SSL_CA")
            .Where(setting => setting.Value != Paths.BackupStatus && Path.IsPathRooted(setting.Value) && File.Exists(setting.Value))
            .ToDictionary(setting => $"{NamedFiles}/{setting.Key}", setting => File.ReadAllBytes(setting.Value));
        files[SiteFile] = File.ReadAllBytes(Paths.Site);
        files[Settings] = File.ReadAllBytes(Paths.Settings);
        return files;
    }

    /// <summary>Returns null if the backup isn't one of a server.</summary>
    public static Site? FindSite(Backup backup) => Files.ReadJson<Site>(backup.GetPath(SiteFile));

    /// <summary>Returns the settings of a backup that this server lacks, such as the mail server and the keys of other sites.</summary>
    public static Dictionary<string, string> FindMissing(SettingsFile saved, SettingsFile current) =>
        saved
            .Variables.Where(setting => !current.Variables.ContainsKey(setting.Key))
            .Where(setting => !Local.Any(start => setting.Key.StartsWith(start, StringComparison.OrdinalIgnoreCase)))
            .ToDictionary();

    /// <summary>Adds the missing settings and their files.</summary>
    /// <param name="group">The group of the services, which must read the files.</param>
    public static async Task RestoreAsync(Backup backup, SettingsFile settings, string group, CancellationToken cancellationToken)
    {
        var missing = FindMissing(new SettingsFile(Files.Read(backup.GetPath(Settings))), settings);
        if (missing.Count == 0)
            return;

        foreach (var (name, value) in missing)
        {
            var saved = backup.GetPath($"{NamedFiles}/{name}");
            // The services tell PFX from PEM by the extension.
            var file = $"{Paths.Configuration}/{name}{Path.GetExtension(value)}";
            if (File.Exists(saved))
                await Tool.Create("install", "--mode=640", $"--group={group}", saved, file).RunAsync(cancellationToken);
            settings.Set(name, File.Exists(saved) ? file : value);
        }

        settings.Save();
        Console.WriteLine($"Added these settings of the backup to {Paths.Settings}: {string.Join(", ", missing.Keys)}");
    }
}
