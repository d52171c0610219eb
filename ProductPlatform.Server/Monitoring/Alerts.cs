using ProductPlatform.Server.OffSite;
using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Monitoring;

/// <summary>The command <c>watch</c>.</summary>
internal static class Alerts
{
    public static async Task<int> WatchAsync(CancellationToken cancellationToken)
    {
        await BrokerWatch.RunAsync(InstalledPlatform.OpenRunning(), cancellationToken);
        if (!OperationLock.IsHeld())
            await AppliedSettings.WatchAsync(InstalledPlatform.Open(), cancellationToken);

        await LiveShop.WatchAsync(cancellationToken);
        var platform = InstalledPlatform.OpenRunning();
        if (platform.Site is { WebServer: WebServer.Caddy } site)
        {
            string[] names = [.. site.Hosts, .. site.ShopAliases, .. site.AdminAliases];
            await CaddyAccounts.DeleteRefusedAsync(site.Email, names, cancellationToken);
        }

        var findings = await StatusReport.CollectAsync(platform, cancellationToken);
        await DashboardReport.SaveAsync(findings, cancellationToken);
        if (findings.TrueForAll(finding => finding.Alert is null))
            await Heartbeat.SendAsync(StatusReport.ReadOptions(platform).Options, cancellationToken);

        // A failed mail is no reason for another one.
        await MailAsync(platform, findings.FindAll(finding => finding.Subject != AlertStatus.Subject), cancellationToken);
        return 0;
    }

    private static async Task MailAsync(InstalledPlatform platform, List<Finding> findings, CancellationToken cancellationToken)
    {
        if (!ServerMail.Read(platform.Settings).IsConfigured())
            return;

        var now = TimeProvider.System.GetUtcNow();
        var state = AlertState.Read().Observe([.. findings.Select(finding => finding.Alert).OfType<Alert>().Distinct()], now);
        state.Save();
        if (state.FindDue(StatusReport.ReadOptions(platform).Options.AlertAfter, now) is not [_, ..] due)
            return;

        var subject = $"{platform.Site.Host}: {string.Join(", ", due.Select(Describe))}";
        var text = $"""
            {string.Join('\n', findings.OrderBy(finding => finding.Alert is null))}

            'sudo productplatform status' on the server shows the current state. While this problem lasts, you get one mail a week.
            """;
        try
        {
            await ServerMail.SendAsync(platform.Settings, platform.Site.Email, subject, text, cancellationToken);
        }
        catch (OperationException exception)
        {
            // The mail is tried again later, and 'status' shows the reason.
            (state with { Failure = new MailFailure(now, exception.Message) }).Save();
            throw new OperationException($"The mail '{subject}' cannot be sent: {exception.Message}", exception);
        }

        state.MarkSent(due, now).Save();
        Console.WriteLine($"Sent the mail '{subject}' to {platform.Site.Email}.");
    }

    private static string Describe(Alert alert) =>
        alert switch
        {
            Alert.Backup => "the backup has failed",
            Alert.Copy => "the copy of the backup has failed",
            Alert.Photos => "photos are missing",
            Alert.Replaced => "a server that was replaced is still running",
            Alert.Disk => "the disk is nearly full",
            Alert.Certificate => "a certificate is missing or ends soon",
            Alert.Degraded => "the shop is degraded",
            _ => "the shop is not healthy",
        };
}
