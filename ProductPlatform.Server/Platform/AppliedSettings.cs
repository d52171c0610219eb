namespace ProductPlatform.Server.Platform;

/// <summary>
/// The copy of the settings that the units read. systemd would apply the owner's file without a check, and write each invalid line to the
/// journal, also one with a password.
/// </summary>
internal static class AppliedSettings
{
    /// <summary>A unit runs this command before it starts, if the owner's file differs from the copy.</summary>
    public const string Command = "apply-settings";

    private static readonly TimeSpan LockTimeout = TimeSpan.FromMinutes(3);

    /// <summary>Returns null if there is no copy yet.</summary>
    public static SettingsFile? Find() =>
        new SettingsFile(Files.Read(Paths.AppliedSettings)) is { Variables.Count: > 0 } copy ? copy : null;

    /// <summary>An unchanged copy keeps its date, from which <see cref="WorkingSettings"/> learns that the services have started with it.</summary>
    public static void Save(SettingsFile settings)
    {
        if (Find()?.Text != settings.Text)
            AtomicFile.WritePrivate(Paths.AppliedSettings, settings.Text);
    }

    /// <summary>Copies the owner's file if it is valid.</summary>
    public static async Task<int> TakeOverAsync(CancellationToken cancellationToken)
    {
        // At a boot, four services start at once. One checks the file, and the others find its verdict.
        FileLock? held = null;
        await Waiting.UntilAsync(
            () => Task.FromResult((held = FileLock.TryAcquire($"{Paths.Runtime}/settings-lock")) is not null),
            LockTimeout,
            cancellationToken
        );
        using (held)
        {
            // During an upgrade, the units can be those of another version than the installed one.
            var site = Site.Find() ?? throw new OperationException($"{Paths.Site} is missing.");
            var platform = new InstalledPlatform(Release.Own, site, SettingsFile.Read());
            var verdict = SettingsVerdict.Find(platform.Settings);
            if (verdict is null)
            {
                verdict = await SettingsCheck.ExamineAsync(platform.Settings, platform.GetProgram, cancellationToken);
                verdict.Save();
            }

            if (verdict.Problems is [var first, ..])
                Console.WriteLine($"{Paths.Settings} is refused, so the last working settings apply. {first}");
            else
                Save(platform.Settings);
            return 0;
        }
    }

    /// <summary>Remembers settings with which the services work, and withdraws those with which a service keeps crashing.</summary>
    public static async Task WatchAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        if (Find() is not { } applied)
            return;

        platform = platform with { Settings = applied };
        await WorkingSettings.ObserveAsync(platform, Paths.AppliedSettings, cancellationToken);
        if (!WorkingSettings.DifferFrom(applied) || WorkingSettings.Find() is not { } working)
            return;

        using var health = new Health(platform.Site, applied);
        if (await health.FindCrashingAsync(cancellationToken) is not { } service)
            return;

        var problem = $"{service.Name} doesn't start with the changed settings ('sudo productplatform logs {service.Name}' says why).";
        Console.WriteLine($"{problem} Returning to the last working ones.");
        SettingsVerdict.Refuse(applied, problem);
        // systemd restarts the service, which then reads these.
        Save(working);
    }
}
