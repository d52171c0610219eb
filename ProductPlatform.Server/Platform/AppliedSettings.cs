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

    /// <summary>For this long after a change or a boot, a service that keeps crashing is blamed on the change.</summary>
    private static readonly TimeSpan TrialTime = TimeSpan.FromMinutes(30);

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
            if (SettingsVerdict.Find(platform.Settings) is null)
                (await SettingsCheck.ExamineAsync(platform.Settings, platform.GetProgram, cancellationToken)).Save();
            if (SettingsCheck.FindKnownProblems(platform.Settings) is [var first, ..])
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
        if (!AreOnTrial() || !WorkingSettings.DifferFrom(applied) || WorkingSettings.Find() is not { } working)
            return;

        using var health = new Health(platform.Site, applied);
        if (await health.FindCrashingAsync(cancellationToken) is not { } service)
            return;

        var problem = $"{service.Name} doesn't start with the changed settings ('sudo productplatform logs {service.Name}' says why).";
        Console.WriteLine($"{problem} Returning to the last working ones.");
        SettingsRefusal.Record(applied, prefix: "", problem);
        // systemd restarts the service, which then reads these.
        Save(working);
    }

    /// <summary>A later crash probably has another cause, and the last working settings can have a key that is revoked.</summary>
    private static bool AreOnTrial() =>
        TimeProvider.System.GetUtcNow() - File.GetLastWriteTimeUtc(Paths.AppliedSettings) < TrialTime
        || TimeSpan.FromMilliseconds(Environment.TickCount64) < TrialTime;
}
