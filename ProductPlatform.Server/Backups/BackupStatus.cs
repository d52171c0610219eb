namespace ProductPlatform.Server.Backups;

/// <summary>The outcome of the backups, for <c>status</c>, the alerts and the dashboard's overview (<c>Backups:StatusFile</c>).</summary>
/// <param name="Problem">Why the latest attempt has failed; null if it hasn't.</param>
internal sealed record BackupStatus(DateTimeOffset? LastGood, string? Problem)
{
    private const int MaxProblemLength = 300;

    public static BackupStatus Read()
    {
        try
        {
            return Files.ReadJson<BackupStatus>(Paths.BackupStatus) ?? new(null, null);
        }
        catch (OperationException exception)
        {
            return new(null, exception.Message);
        }
    }

    public void Save()
    {
        // All users can read the file, so it doesn't get the output of programs, which follows the first line.
        var line = Problem?.Split('\n')[0].TrimEnd(':');
        Files.WriteDespiteFullDisk(
            Paths.BackupStatus,
            Files.ToJson(this with { Problem = line?[..Math.Min(line.Length, MaxProblemLength)] })
        );
    }
}
