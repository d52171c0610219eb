using ProductPlatform.Processes.CommandLine;
using ProductPlatform.Server.Backups;
using ProductPlatform.Server.OffSite;
using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Recovery;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Monitoring;

/// <summary>The command <c>status</c>. The alerts have the same lines.</summary>
internal static class StatusReport
{
    private const long Gibibyte = 1024 * Disk.Mebibyte;

    public static async Task<int> PrintAsync(CancellationToken cancellationToken)
    {
        var platform = InstalledPlatform.OpenRunning();
        await LiveShop.WatchAsync(cancellationToken);
        var findings = await CollectAsync(platform, cancellationToken);
        await DashboardReport.SaveAsync(findings, cancellationToken);
        var problems = findings.Count(finding => finding.Alert is not null);
        findings.ForEach(Console.WriteLine);
        Console.WriteLine(
            problems > 0 ? "Something needs your attention. Logs: sudo productplatform logs"
            : findings.Exists(finding => finding.IsNote) ? "All is well. Read the notes to keep it so."
            : "All is well."
        );
        return problems == 0 ? 0 : 1;
    }

    public static async Task<List<Finding>> CollectAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        var now = TimeProvider.System.GetUtcNow();
        var (options, mistake) = ReadOptions(platform);
        string[] folders = ["/var/lib/mysql", LocalBroker.Data, platform.PictureFolder ?? Paths.Home, options.BackupFolder];
        var disks = folders
            .Select(Disk.Find)
            .OrderBy(disk => disk.AvailableFreeSpace)
            .Select(disk => DescribeDisk(disk.Name, disk.AvailableFreeSpace, disk.TotalSize))
            .ToList();
        using var health = new Health(platform.Site, platform.Settings);
        var failures = await health.FindFailuresAsync(Service.All, cancellationToken);
        var hasOutage = failures.Exists(failure => failure.IsOutage);
        var sending = hasOutage ? null : await health.FindSendingAsync(cancellationToken);
        Finding[] photos =
            !hasOutage && platform.PictureFolder is { } pictures
                ? [await DescribePhotosAsync(health, pictures, options, cancellationToken)]
                : [];
        var version = DescribeVersion(platform.Release);
        var servers = await ServerStatus.DescribeAsync(platform, failures, cancellationToken);
        List<Finding> findings =
        [
            version,
            Finding.Ok("Addresses", $"{platform.Site.Shop} and {platform.Site.Dashboard}/admin"),
            ServiceFindings.Describe(failures, servers, version),
            .. ServiceFindings.DescribeData(failures),
            .. photos,
            servers,
            await CertificateStatus.DescribeAsync(platform.Site, now, cancellationToken),
            DescribePorts(platform),
            await DescribeBackupAsync(options, mistake, now, cancellationToken),
            LiveShop.IsReplaced ? ShopFindings.DescribeReplacement() : BackupFindings.DescribeCopy(options, now),
            disks.Find(disk => disk.Alert is not null) ?? disks[0],
            AlertStatus.Describe(platform.Settings, platform.Site.Email, AlertState.Read().Failure, failures),
            .. ServiceFindings.DescribeSending(sending),
            SettingsStatus.Describe(SettingsFile.Read()),
            UpdateStatus.DescribeBuild(platform.Release.Built, platform.Release.RuntimeVersion, DateOnly.FromDateTime(now.UtcDateTime)),
            await UpdateStatus.DescribeSystemAsync(cancellationToken),
        ];
        return [.. findings, Heartbeat.Describe(options, hasProblem: findings.Exists(finding => finding.Alert is not null))];
    }

    /// <summary>Invalid settings stop the backups, so they must not also stop the alert about that.</summary>
    public static (ServerOptions Options, string? Mistake) ReadOptions(InstalledPlatform platform)
    {
        try
        {
            return (platform.Options, null);
        }
        catch (OperationException exception)
        {
            return (new ServerOptions(), exception.Message);
        }
    }

    /// <summary>A disk is nearly full below 1 GiB, and below a tenth of its size unless that is more than 10 GiB.</summary>
    internal static Finding DescribeDisk(string folder, long free, long size)
    {
        var text = $"{(double)free / Gibibyte:0.0} of {(double)size / Gibibyte:0.0} GiB free";
        if (free >= Math.Clamp(size / 10, Gibibyte, 10 * Gibibyte))
            return Finding.Ok("Disk", text);

        var remedy = Remedy.Status.After(
            $"Enlarge it, or delete files ('sudo du -xh -d 3 {PrintedCommands.Quote(folder)}' lists their sizes)"
        );
        return Finding.Problem("Disk", $"The disk of {folder} is nearly full: {text}.", Alert.Disk, remedy);
    }

    private static async Task<Finding> DescribeBackupAsync(
        ServerOptions options,
        string? mistake,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        if (mistake is not null)
            return Finding.Problem("Backup", mistake, Alert.Backup, Remedy.Restart.For("Afterward"));
        if (!await Systemd.IsActiveAsync(Units.BackupTimer, cancellationToken))
            return Finding.Problem("Backup", "Its timer is stopped.", Alert.Backup, Remedy.Restart);

        var status = BackupStatus.Read();
        return BackupFindings.DescribeBackup(status, options, now, isInstalling: status.LastGood is null && OperationLock.IsHeld());
    }

    private static async Task<Finding> DescribePhotosAsync(
        Health health,
        string folder,
        ServerOptions options,
        CancellationToken cancellationToken
    )
    {
        var inventory = await health.FindInventoryAsync(cancellationToken);
        var damaged = await PictureDamage.FindRemainingAsync(options.BackupFolder, folder, cancellationToken);
        return ShopFindings.DescribePhotos(inventory, damaged, folder);
    }

    private static Finding DescribeVersion(Release release)
    {
        var unfinished =
            File.Exists(Paths.RestoreMarker) ? "restore"
            : File.Exists(Paths.UpgradeMarker)
                ? Files.Read(Paths.UpgradeMarker) is [_, ..] command ? command
                    : "upgrade"
            : File.Exists(Paths.RepairMarker) ? "repair"
            : null;
        if (unfinished is null)
            return Finding.Ok("Version", release.Version);
        if (OperationLock.IsHeld())
            return Finding.Ok("Version", $"{release.Version}; '{unfinished}' is running");

        var remedy = unfinished switch
        {
            "restore" => UnfinishedRestore.FindRemedy(),
            "repair" => Remedy.Repair,
            _ => Remedy.Repair.For("Repeat it. To keep this version instead"),
        };
        return Finding.Problem("Version", $"{release.Version}; '{unfinished}' was interrupted.", Alert.Outage, remedy);
    }

    /// <summary>An open port is no problem for the exit code, because the owner may need it or have a firewall.</summary>
    private static Finding DescribePorts(InstalledPlatform platform) =>
        ServerUnits.FindPublicPorts(platform.Site, platform.Settings) is [_, ..] open
            ? Finding.Ok("Ports", $"{string.Join(", ", open)} listen on public addresses; close them in a firewall")
            : Finding.Ok("Ports", "the services and their servers listen only on this machine");
}
