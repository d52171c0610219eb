using ProductPlatform.Server.Platform;

namespace ProductPlatform.Server.Backups;

/// <summary>The outcome of the backups, for <c>status</c>, the alerts and the dashboard's overview (<c>Backups:StatusFile</c>).</summary>
/// <param name="Problem">Why the latest attempt has failed; null if it hasn't.</param>
internal sealed record BackupStatus(DateTimeOffset? LastGood, string? Problem)
{
    public const string CopyCommandFailure = "The backup was made, but Server__CopyCommand has not copied it.";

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

    /// <summary>Returns the status after a new backup. A good one ends each earlier problem, except a failed copy command.</summary>
    /// <param name="pictureLoss">What the backup has found of missing or damaged photos; null if it is a good one.</param>
    public BackupStatus After(Backup backup, string? pictureLoss)
    {
        if (pictureLoss is not null)
            return this with { Problem = pictureLoss };

        var hasCopyFailed = Problem?.StartsWith(CopyCommandFailure, StringComparison.Ordinal) == true;
        return new(backup.Time, hasCopyFailed ? Problem : null);
    }

    /// <summary>Whether the problem names <c>repair</c>, because another backup wouldn't end it.</summary>
    public bool NeedsRepair() => Problem?.Contains(InstalledPlatform.Repair, StringComparison.Ordinal) == true;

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
