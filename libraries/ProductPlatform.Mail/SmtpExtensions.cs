using MailKit.Net.Smtp;
using MimeKit;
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
            Body = new TextPart { Text = text },
            // Asks out-of-office assistants not to reply (RFC 3834).
            Headers = { { HeaderId.AutoSubmitted, "auto-generated" } },
        };
}
