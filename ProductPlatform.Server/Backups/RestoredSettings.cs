using ProductPlatform.Server.Platform;

namespace ProductPlatform.Server.Backups;

internal enum RestoreTarget
{
    /// <summary>The server has been in use. It keeps its settings, because a line that is gone can be a revoked key.</summary>
    UsedServer,

    /// <summary>The server is installed, and has no data yet. It gets the settings that it lacks.</summary>
    NewInstallation,

    /// <summary>The restore installs the server. Only this one also gets an access rule that allows more.</summary>
    EmptyServer,
}

/// <summary>Decides which settings of a backup a restore writes, and writes them.</summary>
internal static class RestoredSettings
{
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

    /// <summary>Returns the settings of a backup that this server lacks, such as the mail server and the keys of other sites.</summary>
    public static Dictionary<string, string> FindMissing(SettingsFile saved, SettingsFile current) =>
        saved
            .Variables.Where(setting => !current.Variables.ContainsKey(setting.Key))
            .Where(setting => !Local.Any(start => setting.Key.StartsWith(start, StringComparison.OrdinalIgnoreCase)))
            .ToDictionary(StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns the missing settings that the target gets, and the access rules that the backup needs.</summary>
    public static Dictionary<string, string> FindChanges(Backup backup, SettingsFile current, RestoreTarget target)
    {
        var saved = BackupSecrets.ReadSettings(backup);
        var changes = FindMissing(target == RestoreTarget.UsedServer ? current : saved, current);
        // A trial under another name must neither copy its backups to the real ones, nor report that the real shop is well.
        if (saved["Storefront__Address"] != current["Storefront__Address"])
        {
            foreach (var name in ServerOptions.PrivateVariables)
                changes.Remove(name);
        }

        if (target != RestoreTarget.EmptyServer)
            changes.Remove("Api__AnonymousWriteNetworks");

        var strict = AccessRule.FindStrict(backup);
        foreach (var rule in AccessRule.All)
        {
            var isStrictHere = rule.IsStrict(current[rule.Variable]);
            if (strict.Contains(rule) && !isStrictHere)
                changes[rule.Variable] = rule.GetValue(isStrict: true);
            else if (!strict.Contains(rule) && isStrictHere && target != RestoreTarget.EmptyServer)
                changes.Remove(rule.Variable);
        }

        return changes;
    }

    /// <summary>Returns the changes that pass the check. Settings of one section can need each other, so they are tried together.</summary>
    public static async Task<Dictionary<string, string>> SelectValidAsync(
        Dictionary<string, string> changes,
        Func<Dictionary<string, string>, Task<bool>> isValidAsync
    )
    {
        if (changes.Count == 0 || await isValidAsync(changes))
            return changes;

        Dictionary<string, string> valid = [];
        foreach (var section in changes.GroupBy(change => change.Key.Split("__")[0], StringComparer.OrdinalIgnoreCase))
        {
            // Most often, at most one line is wrong. Otherwise, keep each line that is valid alone.
            var attempts = section.Select(line => section.Except([line])).Prepend(section).Where(lines => lines.Any());
            if (await attempts.ToAsyncEnumerable().AnyAsync(async (lines, _) => await TryAddAsync(lines)))
                continue;
            foreach (var line in section)
                await TryAddAsync([line]);
        }

        return valid;

        async Task<bool> TryAddAsync(IEnumerable<KeyValuePair<string, string>> lines)
        {
            var candidate = valid.Concat(lines).ToDictionary();
            var isValid = await isValidAsync(candidate);
            valid = isValid ? candidate : valid;
            return isValid;
        }
    }

    /// <summary>Writes the valid settings of <see cref="FindChanges"/>, and their files.</summary>
    /// <returns>An action that returns to the previous settings.</returns>
    public static async Task<Action> WriteAsync(
        Backup backup,
        InstalledPlatform platform,
        RestoreTarget target,
        CancellationToken cancellationToken
    )
    {
        var (settings, previous) = (platform.Settings, new SettingsFile(platform.Settings.Text));
        var changes = FindChanges(backup, settings, target);
        var files = await AddFilesAsync(backup, changes, cancellationToken);
        var valid = await SelectValidAsync(changes, IsValidAsync);
        foreach (var name in files.Keys.Except(valid.Keys))
            File.Delete(files[name]);
        foreach (var (name, value) in valid)
            settings.Set(name, value);
        if (valid.Count > 0)
            settings.Save();

        Report(backup, settings, valid, invalid: [.. changes.Keys.Except(valid.Keys)]);
        return () =>
        {
            if (valid.Count > 0)
                previous.Save();
            foreach (var file in files.Values)
                File.Delete(file);
        };

        async Task<bool> IsValidAsync(Dictionary<string, string> added)
        {
            var candidate = platform with { Settings = new SettingsFile(previous.Text) };
            foreach (var (name, value) in added)
                candidate.Settings.Set(name, value);
            return (await SettingsCheck.ExamineAsync(candidate.Settings, candidate.GetProgram, cancellationToken)).Problems is [];
        }
    }

    /// <summary>Copies the files that the changes name to this server, and gives the changes their new paths.</summary>
    /// <returns>The files that didn't exist, by the names of their settings.</returns>
    private static async Task<Dictionary<string, string>> AddFilesAsync(
        Backup backup,
        Dictionary<string, string> changes,
        CancellationToken cancellationToken
    )
    {
        Dictionary<string, string> added = [];
        foreach (var (name, value) in changes.ToList())
        {
            if (BackupSecrets.FindFile(backup, name) is not { } saved)
                continue;

            // The services tell PFX from PEM by the extension.
            var file = changes[name] = $"{Paths.Configuration}/{name}{Path.GetExtension(value)}";
            if (!File.Exists(file))
                added[name] = file;
            await Tool.Create("install", "--mode=640", $"--group={InstalledPlatform.User}", saved, file).RunAsync(cancellationToken);
        }

        return added;
    }

    private static void Report(Backup backup, SettingsFile settings, Dictionary<string, string> written, List<string> invalid)
    {
        var rules = AccessRule.All.Select(rule => rule.Variable).ToList();
        var file = backup.GetPath(AccessRule.ServerFile);
        var unused = FindMissing(BackupSecrets.ReadSettings(backup), settings).Keys.Except(invalid);
        Print($"Added these settings of the backup to {Paths.Settings}", written.Keys);
        Print($"Warning: these settings in {file} are not valid, and were left out", invalid);
        Print($"This server keeps its settings. Only {file} has", unused);
        foreach (var name in rules.Where(written.ContainsKey))
            Console.WriteLine($"Set {name}={written[name]} in {Paths.Settings} for the data of the backup.");

        var looser = AccessRule.All.Except(AccessRule.FindStrict(backup));
        foreach (var rule in looser.Where(rule => rule.IsStrict(settings[rule.Variable])))
            Console.WriteLine($"The backup had {rule.Variable}={rule.GetValue(isStrict: false)}. This server keeps its stricter rule.");

        void Print(string text, IEnumerable<string> names)
        {
            if (names.Except(rules, StringComparer.OrdinalIgnoreCase).ToList() is [_, ..] others)
                Console.WriteLine($"{text}: {string.Join(", ", others)}");
        }
    }
}
