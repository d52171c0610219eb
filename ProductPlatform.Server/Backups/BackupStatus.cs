namespace ProductPlatform.Server.Backups;

/// <summary>The outcome of the backups, for <c>status</c>, the alerts and the dashboard's overview (<c>Backups:StatusFile</c>).</summary>
/// <param name="Problem">Why the latest attempt has failed; null if it hasn't.</param>
internal sealed record BackupStatus(DateTimeOffset? LastGood, string? Problem)
{
    public const string CopyCommandFailure = "The backup was made, but Server__CopyCommand has not copied it.";
    public const string PhotoLoss = "The databases are saved, but photos are missing or damaged.";

    public static readonly Remedy PhotoRemedy = Remedy.Repair.For("To bring them back");

    private const int MaxProblemLength = 300;

    /// <summary>What ends the problem; null if another backup does. The files of version 1.4.0 don't have it.</summary>
    public Remedy? Remedy { get; init; }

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
    public BackupStatus After(Backup backup, bool lacksPhotos)
    {
        if (lacksPhotos)
            return new(LastGood, PhotoLoss) { Remedy = PhotoRemedy };

        var hasCopyFailed = Problem?.StartsWith(CopyCommandFailure, StringComparison.Ordinal) == true;
        return new(backup.Time, hasCopyFailed ? Problem : null);
    }

    /// <summary>Returns the status after an attempt that has failed.</summary>
    public BackupStatus After(Exception failure) =>
        failure is RemedyException known ? new(LastGood, known.Problem) { Remedy = known.Remedy } : new(LastGood, failure.Message);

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
