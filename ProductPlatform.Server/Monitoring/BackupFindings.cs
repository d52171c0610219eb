using ProductPlatform.Server.Backups;
using ProductPlatform.Server.OffSite;

namespace ProductPlatform.Server.Monitoring;

/// <summary>The lines of <c>status</c> about the backups and their copies.</summary>
internal static class BackupFindings
{
    private static readonly Remedy SetCopies = new("sudo productplatform copies set <repository>");
    private static readonly TimeSpan MaxAge = TimeSpan.FromHours(36);
    private static readonly TimeSpan MaxCheckAge = TimeSpan.FromDays(21);

    public static Finding DescribeBackup(BackupStatus status, ServerOptions options, DateTimeOffset now, bool isInstalling = false)
    {
        const string subject = "Backup";
        if (status is { LastGood: null, Problem: null } && isInstalling)
            return Finding.Ok(subject, "The running command makes the first one.");

        var last = Describe(now - status.LastGood, options.BackupFolder);
        if (status.Problem is null && now - status.LastGood < MaxAge)
            return Finding.Ok(subject, last);

        var problem = (status.Problem ?? "No recent backup").TrimEnd('.');
        return Finding.Problem(subject, $"{problem}. Last good one: {last}.", Alert.Backup, status.Remedy ?? Remedy.Backup);
    }

    public static Finding DescribeCopy(ServerOptions options, DateTimeOffset now)
    {
        try
        {
            return DescribeCopy(OffSiteSettings.Find(), OffSiteStatus.Read(), options, now);
        }
        catch (OperationException exception)
        {
            return Finding.Problem("Copy", exception.Message, Alert.Copy, SetCopies.After("If you delete it, note its password first"));
        }
    }

    /// <summary>A missing copy is only a note, because the owner may have another way. A copy that is set up must work.</summary>
    public static Finding DescribeCopy(OffSiteSettings? settings, OffSiteStatus status, ServerOptions options, DateTimeOffset now)
    {
        const string subject = "Copy";
        if (settings is { WaitsFor: { } host })
        {
            var remedy = Remedy.Backup.After("If this is the real shop, point that name here, wait for its certificate");
            return Finding.Note(subject, $"None until {host} leads to this server.", remedy);
        }

        if (settings is null && string.IsNullOrEmpty(options.CopyCommand))
            return Finding.Note(subject, "None. The backups would be lost with this server.", SetCopies.For("If this is the real shop"));
        if (settings is null)
        {
            // A failure of the command counts as one of the backup.
            return status.LastCommand is { } copied
                ? Finding.Ok(subject, $"{DescribeAge(now - copied)} by Server__CopyCommand")
                : Finding.Note(subject, "Server__CopyCommand has made none yet.", Remedy.Backup);
        }

        var last = Describe(now - status.LastCopy, settings.Keys.Repository);
        if (status.IsDamaged)
        {
            var damage = $"The copies have failed their check. {status.Problem}".TrimEnd();
            var remedy = SetCopies.After($"'{Remedy.Backup.Command}' checks all of them again. If that fails too, choose a new folder");
            return Finding.Problem(subject, $"{damage} Last copy: {last}.", Alert.Copy, remedy);
        }

        var problem = status switch
        {
            { Problem: { } failure } => failure,
            _ when status.LastCopy is null || now - status.LastCopy >= MaxAge => "No recent copy.",
            _ when now - status.LastCheck > MaxCheckAge => "Locks of other runs have prevented the check of the copies for weeks.",
            _ => null,
        };
        if (problem is not null)
        {
            var remedy = Remedy.Backup.For($"For another key or place, use '{SetCopies.Command}'. Otherwise");
            return Finding.Problem(subject, $"{problem} Last copy: {last}.", Alert.Copy, remedy);
        }

        return settings.IsOnSameDisk
            ? Finding.Note(subject, $"{last}, which is on the disk of the backups.", SetCopies.After("Choose a place outside this server"))
            : Finding.Ok(subject, last);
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
