using MailKit.Net.Smtp;
using MimeKit;
using ProductPlatform.Mail;
using ProductPlatform.Server.Platform;

namespace ProductPlatform.Server.Monitoring;

/// <summary>Sends mail to the owner without the dashboard, which can be what fails.</summary>
internal static class ServerMail
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <summary>The command <c>test-mail</c>.</summary>
    public static async Task<int> SendTestAsync(CancellationToken cancellationToken)
    {
        var (_, site, settings) = InstalledPlatform.Open();
        if (!Read(settings).IsConfigured())
            throw new OperationException($"Set Smtp__Host, Smtp__User, Smtp__Password and Smtp__From in {Paths.Settings} first.");

        await SendAsync(settings, site.Email, $"{site.Host}: test mail", "The alerts of your shop reach this address.", cancellationToken);
        // This ends the problem in 'status', and the next check sends the alerts that wait.
        (AlertState.Read() with { Failure = null }).Save();
        Console.WriteLine($"The mail server has accepted a mail to {site.Email}. If it doesn't arrive, look in the spam folder.");
        return 0;
    }

    /// <exception cref="OperationException">The settings have a mail server that can't be used.</exception>
    public static async Task RequireSignInAsync(SettingsFile settings, CancellationToken cancellationToken)
    {
        if (!Read(settings).IsConfigured())
            return;

        Progress.Step("Signing in to the mail server");
        try
        {
            await ConnectAsync(settings, message: null, cancellationToken);
        }
        catch (OperationException exception)
        {
            SettingsRefusal.Record(settings, "Smtp__", exception.Message);
            throw new OperationException($"No service was stopped. {exception.Message}", exception);
        }

        Console.WriteLine("  To see that mail arrives, run: sudo productplatform test-mail");
    }

    /// <exception cref="OperationException">The mail wasn't sent.</exception>
    public static async Task SendAsync(
        SettingsFile settings,
        string recipient,
        string subject,
        string text,
        CancellationToken cancellationToken
    )
    {
        using var message = Read(settings).CreateMessage(MailboxAddress.Parse(recipient), subject, text);
        await ConnectAsync(settings, message, cancellationToken);
    }

    public static SmtpOptions Read(SettingsFile settings) => settings.Bind<SmtpOptions>(SmtpOptions.SectionName);

    private static async Task ConnectAsync(SettingsFile settings, MimeMessage? message, CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(Timeout);
        using var client = new SmtpClient();
        try
        {
            await client.ConnectAsync(Read(settings), timeout.Token);
            if (message is not null)
                await client.SendAsync(new SmtpSendRequest(message), timeout.Token);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            // Catch everything: the client reports failures of the network, of TLS and of the protocol with unrelated types.
            var reason = timeout.IsCancellationRequested
                ? "no answer; some providers block the ports 25, 465 and 587"
                : exception.GetBaseException().Message.Split('\n')[0].TrimEnd('.');
            var names = exception switch
            {
                MailKit.Security.AuthenticationException or MailKit.ServiceNotAuthenticatedException => "Smtp__User and Smtp__Password",
                SmtpCommandException => "Smtp__From and Smtp__User",
                _ => "Smtp__Host, Smtp__Port and Smtp__Tls",
            };
            throw new OperationException(
                $"The mail server can't be used ({SettingNames.Respell(new SecretMask(settings).Apply(reason))}). Check {names} in {Paths.Settings}.",
                exception
            );
        }

        // The server has accepted the mail, so a failure after this point must not cause a second one.
        await client.DisconnectAsync(quit: true, timeout.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
