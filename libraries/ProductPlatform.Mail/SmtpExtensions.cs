using MailKit.Net.Smtp;
using MimeKit;
using MimeKit.Utils;
using ProductPlatform.ServiceDefaults;

namespace ProductPlatform.Mail;

/// <summary>Applies <see cref="SmtpOptions"/>, for the mails of the dashboard and the alerts of a server.</summary>
public static class SmtpExtensions
{
    /// <summary>Connects to the server, verifies its certificate and signs in.</summary>
    public static async Task ConnectAsync(this SmtpClient client, SmtpOptions server, CancellationToken cancellationToken)
    {
        // Like HttpClient, don't ask the CA whether it has revoked the certificate. Many networks don't allow it.
        client.CheckCertificateRevocation = false;
        client.ServerCertificateValidationCallback = new ServerTrust(
            $"{SmtpOptions.SectionName}:{nameof(SmtpOptions.CaFile)}",
            string.IsNullOrWhiteSpace(server.CaFile) ? null : server.CaFile,
            recordsExpiry: false
        ).Verify;
        client.LocalDomain = FindDomain(server);
        await client.ConnectAsync(server.Host!, server.Port, server.Security, cancellationToken);
        if (!string.IsNullOrEmpty(server.User))
            await client.AuthenticateAsync(server.User, server.Password ?? "", cancellationToken);
    }

    public static MimeMessage CreateMessage(this SmtpOptions server, MailboxAddress recipient, string subject, string text) =>
        new()
        {
            From = { MailboxAddress.Parse(server.From!) },
            To = { recipient },
            Subject = subject,
            MessageId = FindDomain(server) is { } domain ? MimeUtils.GenerateMessageId(domain) : MimeUtils.GenerateMessageId(),
            Body = new TextPart { Text = text },
            // Asks out-of-office assistants not to reply (RFC 3834).
            Headers = { { HeaderId.AutoSubmitted, "auto-generated" } },
        };

    /// <summary>Returns the domain of the sender. Strict servers refuse the bare name of a machine in the greeting and in the ID of a mail.</summary>
    private static string? FindDomain(SmtpOptions server) =>
        MailboxAddress.Parse(server.From!).GetAddress(idnEncode: true).Split('@') is [_, .., var domain] && domain.Contains('.')
            ? domain
            : null;
}
