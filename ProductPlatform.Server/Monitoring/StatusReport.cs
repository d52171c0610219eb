using ProductPlatform.Mail;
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
        var backup = BackupStatus.Read();
        var hasTimer = await Systemd.IsActiveAsync(Units.BackupTimer, cancellationToken);
        using var health = new Health(platform.Site, platform.Settings);
        var failures = await health.FindFailuresAsync(Service.All, cancellationToken);
        var hasOutage = failures.Exists(failure => failure.IsOutage);
        var sending = hasOutage ? null : await health.FindSendingAsync(cancellationToken);
        Finding[] photos =
            !hasOutage && platform.PictureFolder is { } pictures
                ? [await DescribePhotosAsync(health, pictures, options, cancellationToken)]
                : [];
        List<Finding> findings =
        [
            DescribeVersion(platform.Release),
            new("Addresses", $"{platform.Site.Shop} and {platform.Site.Dashboard}/admin"),
            DescribeServices(failures.FindAll(failure => !failure.IsAboutData)),
            .. DescribeData(failures),
            .. photos,
            await ServerStatus.DescribeAsync(platform, failures, cancellationToken),
            await DescribeCertificatesAsync(platform.Site, now, cancellationToken),
            DescribePorts(platform),
            hasTimer
                ? BackupFindings.DescribeBackup(
                    mistake is null ? backup : backup with { Problem = mistake },
                    options,
                    now,
                    isInstalling: backup.LastGood is null && OperationLock.IsHeld()
                )
                : new("Backup", "Its timer is stopped. Run: sudo productplatform restart", Alert.Backup),
            LiveShop.IsReplaced ? ShopFindings.DescribeReplacement() : BackupFindings.DescribeCopy(options, now),
            disks.Find(disk => disk.Alert is not null) ?? disks[0],
            DescribeAlerts(platform, failures),
            .. DescribeSending(sending),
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
        return free < Math.Clamp(size / 10, Gibibyte, 10 * Gibibyte)
            ? new("Disk", $"The disk of {folder} is nearly full: {text}. Make room on it.", Alert.Disk)
            : new("Disk", text);
    }

    /// <summary>Both of Admin's services report the same result, so it gets one line.</summary>
    internal static IEnumerable<Finding> DescribeData(List<HealthFailure> failures) =>
        failures.Find(failure => failure.IsAboutData) is { } found
            ? [new("Data", $"{found.Check} {found.Description}", Alert.Degraded)]
            : [];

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

    private static IEnumerable<Finding> DescribeSending(SendingState? sending)
    {
        var text = sending switch
        {
            { IsHeld: true } =>
                "Webhooks and weekly mails are off since a restore. If this is the real shop, turn them on in the overview.",
            { PausedWebhooks: > 0 and var count } => $"Paused: {count}. See Webhooks in the dashboard.",
            _ => null,
        };
        return text is null ? [] : [new("Webhooks", text) { IsNote = true }];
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
        var remedy = unfinished switch
        {
            "restore" => UnfinishedRestore.Advice,
            "repair" => "Run: sudo productplatform repair",
            _ => "Repeat it, or keep this version: sudo productplatform repair",
        };
        return unfinished is null ? new("Version", release.Version)
            : OperationLock.IsHeld() ? new("Version", $"{release.Version}; '{unfinished}' is running")
            : new("Version", $"{release.Version}; '{unfinished}' was interrupted. {remedy}", Alert.Outage);
    }

    private static Finding DescribeServices(List<HealthFailure> failures) =>
        failures.Count == 0
            ? new("Services", "all four are healthy")
            : new(
                "Services",
                string.Join("; ", failures.DistinctBy(failure => failure.Service)),
                failures.Exists(failure => failure.IsOutage) ? Alert.Outage : Alert.Degraded
            );

    private static async Task<Finding> DescribeCertificatesAsync(Site site, DateTimeOffset now, CancellationToken cancellationToken)
    {
        const string subject = "Certificates";
        var advice = site.WebServer == WebServer.Caddy ? "See: sudo productplatform logs caddy" : "See the log of the web server.";
        List<DateTimeOffset> ends = [];
        foreach (var host in site.Hosts)
        {
            if (await Certificates.FindAsync(host, cancellationToken) is not { } validity)
                return new(subject, $"The web server of this machine has none for {host}. {advice}", Alert.Certificate);
            if (validity.IsOverdue(now))
            {
                return new(subject, $"That of {host} isn't renewed, and ends on {validity.End:yyyy-MM-dd}. {advice}", Alert.Certificate);
            }

            ends.Add(validity.End);
        }

        return new(subject, $"valid until {ends.Min():yyyy-MM-dd}");
    }

    /// <summary>An open port is no problem for the exit code, because the owner may need it or have a firewall.</summary>
    private static Finding DescribePorts(InstalledPlatform platform) =>
        ServerUnits.FindPublicPorts(platform.Site, platform.Settings) is [_, ..] open
            ? new("Ports", $"{string.Join(", ", open)} listen on public addresses; close them in a firewall")
            : new("Ports", "the services and their servers listen only on this machine");

    private static Finding DescribeAlerts(InstalledPlatform platform, List<HealthFailure> failures)
    {
        const string subject = "Alerts";
        if (platform.Settings.FindMistake<SmtpOptions>(SmtpOptions.SectionName) is not null)
            return new(subject, "The settings of the mail server are invalid.", Alert.Degraded);
        if (!ServerMail.Read(platform.Settings).IsConfigured())
            return new(subject, $"off; for a mail about each problem, set Smtp__Host in {Paths.Settings}") { IsNote = true };
        if (AlertState.Read().Failure is { } failure)
            return new(subject, $"The mail to {platform.Site.Email} has failed: {failure.Reason}", Alert.Degraded);
        if (failures.Exists(found => found.Check == "mail"))
            return new(subject, "The mail server takes no mail. For the reason, run: sudo productplatform test-mail", Alert.Degraded);
        return WorkingSettings.DifferFrom(platform.Settings, "Smtp__")
            ? new(subject, "The mail server has changed. Run: sudo productplatform test-mail") { IsNote = true }
            : new(subject, $"by mail to {platform.Site.Email}");
    }
}
