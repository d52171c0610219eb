using ProductPlatform.Server.Platform;

namespace ProductPlatform.Server.Monitoring;

/// <summary>The line of <c>status</c> about the settings file.</summary>
internal static class SettingsStatus
{
    private const string Subject = "Settings";

    public static Finding Describe(SettingsFile settings)
    {
        if (SettingsCheck.FindKnownProblems(settings) is [var first, ..])
        {
            var remedy = $"Correct {Paths.Settings}, and run: sudo productplatform restart";
            return new(Subject, $"{first} The services use the last working settings. {remedy}", Alert.Degraded);
        }

        if (WorkingSettings.DifferFrom(settings))
            return new(Subject, $"{Paths.Settings} has changed. To apply it, run: sudo productplatform restart") { IsNote = true };
        return SettingsVerdict.Find(settings) is { Warnings: [_, ..] warnings }
            ? new(Subject, $"{Paths.Settings}: {string.Join(' ', warnings)}") { IsNote = true }
            : new(Subject, Paths.Settings);
    }
}
