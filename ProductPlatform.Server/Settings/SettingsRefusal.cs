namespace ProductPlatform.Server.Settings;

/// <summary>
/// Values that pass the check but don't work, such as a wrong password of the mail server. No start applies them, until they change or
/// <c>restart</c> succeeds with them.
/// </summary>
/// <param name="Prefix">The beginning of the names of the refused variables.</param>
internal sealed record SettingsRefusal(string Prefix, string Variables, string Problem)
{
    private const string File = $"{Paths.State}/settings-refusal.json";

    public static void Record(SettingsFile settings, string prefix, string problem) =>
        AtomicFile.WritePrivate(File, Files.ToJson(new SettingsRefusal(prefix, settings.DescribeServiceVariables(prefix), problem)));

    /// <summary>Returns null if these settings aren't refused.</summary>
    public static string? FindProblem(SettingsFile settings)
    {
        try
        {
            var refusal = Files.ReadJson<SettingsRefusal>(File);
            return refusal is not null && refusal.Variables == settings.DescribeServiceVariables(refusal.Prefix) ? refusal.Problem : null;
        }
        catch (OperationException)
        {
            // A damaged file refuses nothing.
            return null;
        }
    }

    public static void Lift(SettingsFile working)
    {
        if (FindProblem(working) is not null)
            Files.Delete(File);
    }
}
