namespace ProductPlatform.Server.OffSite;

/// <summary>The outcome of the off-site backups, for <c>status</c>.</summary>
internal sealed record OffSiteStatus
{
    private const string File = $"{Paths.State}/copies.json";

    /// <summary>The time of the latest backup that the repository has.</summary>
    public DateTimeOffset? LastCopy { get; init; }

    /// <summary>When the repository has last passed its check.</summary>
    public DateTimeOffset? LastCheck { get; init; }

    /// <summary>Whether a check has found damage. Only a check of all data ends this, because a sample would probably miss it.</summary>
    public bool IsDamaged { get; init; }

    /// <summary>The time of the latest backup that <c>Server:CopyCommand</c> has copied.</summary>
    public DateTimeOffset? LastCommand { get; init; }

    /// <summary>Why the latest attempt has failed; null if it hasn't.</summary>
    public string? Problem { get; init; }

    public static OffSiteStatus Read()
    {
        try
        {
            return Files.ReadJson<OffSiteStatus>(File) ?? new();
        }
        catch (OperationException exception)
        {
            return new() { Problem = exception.Message };
        }
    }

    // All users can read the file, so it gets only the first line. That has restic's reason without the keys.
    public void Save() => Files.WriteDespiteFullDisk(File, Files.ToJson(this with { Problem = Problem?.Split('\n')[0] }));
}
