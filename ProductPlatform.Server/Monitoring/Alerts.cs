using ProductPlatform.Mail;
using ProductPlatform.Server.Platform;

namespace ProductPlatform.Server.Monitoring;

/// <summary>The command <c>watch</c>.</summary>
internal static class Alerts
{
    public static async Task<int> WatchAsync(CancellationToken cancellationToken)
    {
        var platform = InstalledPlatform.Open();
        await BrokerWatch.RunAsync(platform, cancellationToken);
        if (!OperationLock.IsHeld())
            await WorkingSettings.ObserveAsync(platform, cancellationToken);

        // A mistake in the settings of the mail server must not prevent the alert about it.
        var hasMistake = platform.Settings.FindMistake<SmtpOptions>(SmtpOptions.SectionName) is not null;
        var mailSettings = hasMistake && WorkingSettings.Find() is { } working ? working : platform.Settings;
        if (!ServerMail.Read(mailSettings).IsConfigured())
            return 0;

        // A failed mail is no reason for another one.
        var findings = (await StatusReport.CollectAsync(platform, cancellationToken)).FindAll(finding => finding.Subject != "Alerts");
        var now = TimeProvider.System.GetUtcNow();
        var state = AlertState.Read().Observe([.. findings.Select(finding => finding.Alert).OfType<Alert>().Distinct()], now);
        state.Save();
        if (state.FindDue(StatusReport.ReadOptions(platform).Options.AlertAfter, now) is not [_, ..] due)
            return 0;

        var subject = $"{platform.Site.Host}: {string.Join(", ", due.Select(Describe))}";
        var text = $"""
            {string.Join('\n', findings.OrderBy(finding => finding.Alert is null))}

            'sudo productplatform status' on the server shows the current state. You get no further mail while this problem lasts.
            """;
        try
        {
            await ServerMail.SendAsync(mailSettings, platform.Site.Email, subject, text, cancellationToken);
        }
        catch (OperationException exception)
        {
            // The mail is tried again later, and 'status' shows the reason.
            (state with { Failure = new MailFailure(now, exception.Message) }).Save();
            throw new OperationException($"The mail '{subject}' cannot be sent: {exception.Message}", exception);
        }

        state.MarkSent(due).Save();
        Console.WriteLine($"Sent the mail '{subject}' to {platform.Site.Email}.");
        return 0;
    }

    private static string Describe(Alert alert) =>
        alert switch
        {
            Alert.Backup => "the backup has failed",
            Alert.Disk => "the disk is nearly full",
            Alert.Certificate => "a certificate is missing or ends soon",
            Alert.Degraded => "the shop is degraded",
            _ => "the shop is not healthy",
        };
}
