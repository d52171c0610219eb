namespace ProductPlatform.Server.Platform;

/// <summary>A copy of the settings with which all services have last worked. They return if a change makes a service fail.</summary>
internal static class WorkingSettings
{
    public const string Copy = $"{Paths.State}/working.env";
    private const string Failed = $"{Paths.Settings}.failed";

    /// <summary>Returns null if there is no copy yet.</summary>
    public static SettingsFile? Find() => new SettingsFile(Files.Read(Copy)) is { Variables.Count: > 0 } copy ? copy : null;

    public static void Save(SettingsFile settings)
    {
        AtomicFile.WritePrivate(Copy, settings.Text);
        SettingsRefusal.Lift(settings);
    }

    public static void Forget() => Files.Delete(Copy);

    /// <summary>Whether a variable of the services isn't that of the copy.</summary>
    /// <param name="prefix">The beginning of the names to compare.</param>
    public static bool DifferFrom(SettingsFile settings, string prefix = "") =>
        Find() is { } working && working.DescribeServiceVariables(prefix) != settings.DescribeServiceVariables(prefix);

    /// <summary>Saves settings that a reboot, <c>systemctl</c> or another version has applied, if the services work with them.</summary>
    /// <param name="file">The file from which the units have read the settings of the platform.</param>
    public static async Task ObserveAsync(InstalledPlatform platform, string file, CancellationToken cancellationToken)
    {
        if ((Find() is not null && !DifferFrom(platform.Settings)) || Disk.Find(Copy).AvailableFreeSpace < Disk.Mebibyte)
            return;
        if (LineCheck.FindProblems(platform.Settings) is not [])
            return;

        // Unlike the time of the last write, this one also changes if an older file is moved here.
        var stat = await Tool.Create("stat", "--dereference", "--format=%Z", file).TryRunAsync(cancellationToken);
        if (!long.TryParse(stat, CultureInfo.InvariantCulture, out var changed))
            return;

        foreach (var service in Service.All)
        {
            if (await Systemd.FindStartAsync(Units.GetName(service), cancellationToken) is not { } started || started < changed)
                return;
        }

        if (!(await platform.FindFailuresAsync(cancellationToken)).Exists(failure => failure.IsOutage))
            Save(platform.Settings);
    }

    /// <summary>Restarts the services with the settings of the platform, or after a failure with the last working ones.</summary>
    /// <exception cref="OperationException">The settings of the platform don't apply.</exception>
    public static async Task ApplyAsync(
        InstalledPlatform platform,
        Func<InstalledPlatform, CancellationToken, Task> restartAsync,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await restartAsync(platform, cancellationToken);
        }
        catch (Exception exception)
        {
            // Catch everything, also Ctrl-C: an owner interrupts a restart that doesn't end.
            if (await TryReturnAsync(platform, restartAsync) is not { } outcome)
                throw;

            var reason = cancellationToken.IsCancellationRequested ? "The command was interrupted." : exception.Message;
            throw new OperationException($"{reason}\n{outcome}", exception);
        }

        Save(platform.Settings);
    }

    /// <summary>Restarts the services with the last working settings. It can't be interrupted.</summary>
    /// <returns>The outcome, for the owner. Null if these are no others, or fail too. The owner's file is then unchanged.</returns>
    public static async Task<string?> TryReturnAsync(
        InstalledPlatform platform,
        Func<InstalledPlatform, CancellationToken, Task> restartAsync
    )
    {
        if (!DifferFrom(platform.Settings) || Find() is not { } working)
            return null;

        Progress.Step("Returning to the last working settings");
        // The settings of backups and alerts apply without a restart, so those of the copy can be outdated.
        foreach (var name in working.Variables.Keys.Where(SettingsFile.IsServerOption).Except(platform.Settings.Variables.Keys))
            working.Remove(name);
        working.SetServerOptionsOf(platform.Settings);

        AtomicFile.WritePrivate(Failed, platform.Settings.Text);
        working.Save();
        try
        {
            await restartAsync(platform with { Settings = working }, CancellationToken.None);
            return $"The shop runs with the last working settings, which are in {Paths.Settings} again. Yours are in {Failed}.";
        }
        catch (OperationException)
        {
            Console.WriteLine($"  They fail too, so {Paths.Settings} keeps your change.");
            platform.Settings.Save();
            File.Delete(Failed);
            return null;
        }
    }
}
