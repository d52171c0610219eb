using ProductPlatform.Server.Backups;
using ProductPlatform.Server.OffSite;

namespace ProductPlatform.Server.Monitoring;

/// <summary>The lines of <c>status</c> about the backups and their copies.</summary>
internal static class BackupFindings
{
    private const string Remedy = "Run: sudo productplatform backup";
    private const string SetCommand = "sudo productplatform copies set <repository>";

    private static readonly TimeSpan MaxAge = TimeSpan.FromHours(36);
    private static readonly TimeSpan MaxCheckAge = TimeSpan.FromDays(21);

    public static Finding DescribeBackup(BackupStatus status, ServerOptions options, DateTimeOffset now, bool isInstalling = false)
    {
        const string subject = "Backup";
        if (status is { LastGood: null, Problem: null } && isInstalling)
            return new(subject, "The running command makes the first one.");

        var last = Describe(now - status.LastGood, options.BackupFolder);
        if (status.NeedsRepair())
            return new(subject, $"Last good one: {last}. {status.Problem}", Alert.Backup);
        return status.Problem is null && now - status.LastGood < MaxAge
            ? new(subject, last)
            : new(subject, $"{status.Problem ?? "No recent backup."} Last good one: {last}. {Remedy}", Alert.Backup);
    }

    public static Finding DescribeCopy(ServerOptions options, DateTimeOffset now)
    {
        try
        {
            return DescribeCopy(OffSiteSettings.Find(), OffSiteStatus.Read(), options, now);
        }
        catch (OperationException exception)
        {
            return new("Copy", exception.Message, Alert.Copy);
        }
    }

    /// <summary>A missing copy is only a note, because the owner may have another way. A copy that is set up must work.</summary>
    public static Finding DescribeCopy(OffSiteSettings? settings, OffSiteStatus status, ServerOptions options, DateTimeOffset now)
    {
        const string subject = "Copy";
        if (settings is { WaitsFor: { } host })
            return Note($"None until {host} leads to this server. The next backup after that is copied.");
        if (settings is null && string.IsNullOrEmpty(options.CopyCommand))
            return Note($"None. The backups would be lost with this server. If this is the real shop, run: {SetCommand}");
        if (settings is null)
        {
            // A failure of the command counts as one of the backup.
            return status.LastCommand is { } copied
                ? new(subject, $"{DescribeAge(now - copied)} by Server__CopyCommand")
                : Note($"Server__CopyCommand has made none yet. {Remedy}");
        }

        var last = Describe(now - status.LastCopy, settings.Keys.Repository);
        if (status.IsDamaged)
        {
            var damage = $"The copies have failed their check. {status.Problem}".TrimEnd();
            return new(subject, $"{damage} Last copy: {last}. With a new folder, run: {SetCommand}", Alert.Copy);
        }

        var problem = status switch
        {
            { Problem: { } failure } => failure,
            _ when status.LastCopy is null || now - status.LastCopy >= MaxAge => "No recent copy.",
            _ when now - status.LastCheck > MaxCheckAge => "Locks of other runs have prevented the check of the copies for weeks.",
            _ => null,
        };
        if (problem is not null)
            return new(subject, $"{problem} Last copy: {last}. {Remedy} (for another key or place: {SetCommand})", Alert.Copy);
        return settings.IsOnSameDisk ? Note($"{last}, which is on the disk of the backups. Run: {SetCommand}") : new(subject, last);

        static Finding Note(string text) => new(subject, text) { IsNote = true };
    }

    private static string Describe(TimeSpan? age, string place) => age is { } known ? $"{DescribeAge(known)} in {place}" : "none";

    private static string DescribeAge(TimeSpan age) =>
        age switch
        {
            { TotalHours: < 2 } => $"{(int)age.TotalMinutes} min ago",
            { TotalDays: < 2 } => $"{(int)age.TotalHours} hours ago",
            _ => $"{(int)age.TotalDays} days ago",
        };
}
