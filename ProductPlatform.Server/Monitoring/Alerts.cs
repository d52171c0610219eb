using MailKit.Net.Smtp;
using MimeKit;
using ProductPlatform.Mail;
using ProductPlatform.Server.Platform;

namespace ProductPlatform.Server.Monitoring;

/// <summary>The command <c>watch</c>. It sends the mails itself, because the dashboard can be what fails.</summary>
internal static class Alerts
{
    private static readonly TimeSpan SendTimeout = TimeSpan.FromSeconds(30);

    public static async Task<int> WatchAsync(CancellationToken cancellationToken)
    {
        var platform = InstalledPlatform.Open();
        await BrokerWatch.RunAsync(platform, cancellationToken);
        var smtp = platform.Settings.Bind<SmtpOptions>(SmtpOptions.SectionName);
        if (!smtp.IsConfigured())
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
            using var message = smtp.CreateMessage(MailboxAddress.Parse(platform.Site.Email), subject, text);
            await SendAsync(smtp, message, cancellationToken);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            // Catch everything: the mail is tried again later, and 'status' shows the reason.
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

    private static async Task SendAsync(SmtpOptions smtp, MimeMessage message, CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(SendTimeout);
        using var client = new SmtpClient();
        await client.ConnectAsync(smtp, timeout.Token);
        await client.SendAsync(message, timeout.Token);
        // The server has accepted the mail, so a failure after this point must not cause a second one.
        await client.DisconnectAsync(quit: true, timeout.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
