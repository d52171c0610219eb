using ProductPlatform.Server.Platform;

namespace ProductPlatform.Server.Monitoring;

/// <summary>The line of <c>status</c> about the settings file.</summary>
internal static class SettingsStatus
{
    private const string Subject = "Settings";

    public static Finding Describe(SettingsFile settings)
    {
        var correction = Remedy.Restart.After($"Correct {Paths.Settings}");
        if (SettingsCheck.FindKnownProblems(settings) is [var first, ..])
            return Finding.Problem(Subject, $"{first} The services use the last working settings.", Alert.Degraded, correction);
        if (WorkingSettings.DifferFrom(settings))
            return Finding.Note(Subject, $"{Paths.Settings} has changed.", Remedy.Restart.For("To apply it"));
        return SettingsVerdict.Find(settings) is { Warnings: [_, ..] warnings }
            ? Finding.Note(Subject, string.Join(' ', warnings), correction)
            : Finding.Ok(Subject, Paths.Settings);
    }
}
