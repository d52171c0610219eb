using ProductPlatform.Server.OffSite;
using ProductPlatform.Server.Platform;

namespace ProductPlatform.Server.Monitoring;

/// <summary>The findings of <c>status</c> for the dashboard's overview (<c>ServerReport:File</c>).</summary>
internal static class DashboardReport
{
    /// <summary>Shows the effect of a command before the next check does.</summary>
    public static async Task RefreshAsync(CancellationToken cancellationToken)
    {
        if (Release.Current is not null && !cancellationToken.IsCancellationRequested)
            await SaveAsync(await StatusReport.CollectAsync(InstalledPlatform.OpenRunning(), cancellationToken), cancellationToken);
    }

    public static async Task SaveAsync(List<Finding> findings, CancellationToken cancellationToken)
    {
        // The findings can quote the settings, so other users must not read them.
        var folder = Path.GetDirectoryName(Paths.Report)!;
        var create = Tool.Create("install", "--directory", "--mode=750", $"--group={InstalledPlatform.User}", folder);
        if (!Directory.Exists(folder))
            await create.RunAsync(cancellationToken);

        // Another command is writing the same findings.
        using var held = FileLock.TryAcquire($"{Paths.Runtime}/report-lock");
        if (held is null)
            return;

        var copies = OffSiteStatus.Read();
        var report = new
        {
            Time = TimeProvider.System.GetUtcNow(),
            LastCopy = copies.LastCopy ?? copies.LastCommand,
            Findings = findings
                .Where(finding => finding.Remedy is not null)
                .Select(finding => new
                {
                    finding.Subject,
                    finding.Text,
                    finding.Alert,
                }),
        };
        AtomicFile.Write(Paths.Report, Files.ToJson(report));
    }
}
