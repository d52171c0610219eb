namespace ProductPlatform.Server.Backups;

/// <summary>The part of a backup that only a server has: its site, its settings, and the files that these name.</summary>
internal static class BackupSecrets
{
    private const string SiteFile = "secrets/server.json";
    private const string Settings = AccessRule.ServerFile;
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

    /// <summary>Returns the settings that a restore writes: the missing ones, and the access rules that the backup needs.</summary>
    /// <param name="isNew">Whether the restore installs this server. Only then it takes over a setting that allows more.</param>
    public static Dictionary<string, string> FindChanges(Backup backup, SettingsFile current, bool isNew)
    {
        var saved = new SettingsFile(Files.Read(backup.GetPath(Settings)));
        Dictionary<string, string> changes = new(FindMissing(saved, current), StringComparer.OrdinalIgnoreCase);
        var strict = AccessRule.FindStrict(backup);
        foreach (var rule in AccessRule.All)
        {
            var isStrictHere = rule.IsStrict(current[rule.Variable]);
            if (strict.Contains(rule) && !isStrictHere)
                changes[rule.Variable] = rule.GetValue(isStrict: true);
            else if (!strict.Contains(rule) && isStrictHere && !isNew)
                changes.Remove(rule.Variable);
        }

        return changes;
    }

    /// <summary>Writes the settings of <see cref="FindChanges"/> and their files.</summary>
    /// <param name="group">The group of the services, which must read the files.</param>
    /// <returns>An action that returns to the previous settings.</returns>
    public static async Task<Action> RestoreAsync(
        Backup backup,
        SettingsFile settings,
        bool isNew,
        string group,
        CancellationToken cancellationToken
    )
    {
        var previous = new SettingsFile(settings.Text);
        var changes = FindChanges(backup, settings, isNew);
        List<string> addedFiles = [];
        foreach (var (name, value) in changes)
        {
            var saved = backup.GetPath($"{NamedFiles}/{name}");
            // The services tell PFX from PEM by the extension.
            var file = $"{Paths.Configuration}/{name}{Path.GetExtension(value)}";
            if (File.Exists(saved))
            {
                if (!File.Exists(file))
                    addedFiles.Add(file);
                await Tool.Create("install", "--mode=640", $"--group={group}", saved, file).RunAsync(cancellationToken);
            }

            settings.Set(name, File.Exists(saved) ? file : value);
        }

        if (changes.Count > 0)
            settings.Save();
        Report(backup, settings, changes);
        return () =>
        {
            if (changes.Count > 0)
                previous.Save();
            addedFiles.ForEach(File.Delete);
        };
    }

    private static void Report(Backup backup, SettingsFile settings, Dictionary<string, string> changes)
    {
        var rules = AccessRule.All.Select(rule => rule.Variable).ToList();
        if (changes.Keys.Except(rules, StringComparer.OrdinalIgnoreCase).ToList() is [_, ..] added)
            Console.WriteLine($"Added these settings of the backup to {Paths.Settings}: {string.Join(", ", added)}");
        foreach (var name in rules.Where(changes.ContainsKey))
            Console.WriteLine($"Set {name}={changes[name]} in {Paths.Settings} for the data of the backup.");

        var looser = AccessRule.All.Except(AccessRule.FindStrict(backup));
        foreach (var rule in looser.Where(rule => rule.IsStrict(settings[rule.Variable])))
            Console.WriteLine($"The backup had {rule.Variable}={rule.GetValue(isStrict: false)}. This server keeps its stricter rule.");
    }
}
