using MailKit;
using MailKit.Net.Smtp;
using MimeKit;
using ProductPlatform.Mail;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace Admin.Application.Mail;

public sealed partial class Mailer(IOptions<SmtpOptions> options, TimeProvider time, ILogger<Mailer> logger)
{
    /// <summary>The time for a mail, including its second attempt.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    private readonly LastingFailure _outage = new(time);
    private volatile MailFailure? _serverFailure;

    public bool IsConfigured => options.Value.IsConfigured();

    /// <summary>The outcome of the last mail or check; null if the server works.</summary>
    public MailFailure? ServerFailure => _serverFailure;

    /// <param name="complete">Runs when the server is ready, once for each attempt. It can add to the mail, or cancel it with false.</param>
    /// <returns>Why it failed; null if the server has accepted the mail.</returns>
    public async Task<MailFailure?> TrySendAsync(User user, string subject, string text, Func<MimeMessage, Task<bool>>? complete = null)
    {
        var transfer = new Transfer();
        using var timeout = new CancellationTokenSource(Timeout, time);
        var failure = await TryAsync(SendAsync, user.Email!, timeout.Token);
        if (failure is { Fault: MailFault.Deferred })
        {
            transfer = new Transfer();
            await Task.Delay(RetryDelay, time, CancellationToken.None);
            failure = await TryAsync(SendAsync, user.Email!, timeout.Token) switch
            {
                // The first attempt can have used up the time, and its reply says more than the timeout.
                { Fault: MailFault.Unreachable } when !transfer.HasBegun => failure,
                var second => second,
            };
        }

        _serverFailure = failure is { Fault: MailFault.Recipient } ? null : failure;
        return failure is { Fault: MailFault.Unreachable } && transfer.HasBegun ? failure with { MayHaveArrived = true } : failure;

        async Task SendAsync(SmtpClient client)
        {
            using var message = options.Value.CreateMessage(new MailboxAddress(user.Name, user.Email!), subject, text);
            if (complete is null || await complete(message))
                await client.SendAsync(new SendRequest(message) { TransferProgress = transfer }, timeout.Token);
        }
    }

    /// <summary>Connects and signs in without sending a mail, and updates <see cref="ServerFailure"/>.</summary>
    public async Task CheckAsync()
    {
        // Only a mail can show that the server accepts mail again.
        var previous = _serverFailure;
        if (previous is { Fault: MailFault.Refused })
            return;

        using var timeout = new CancellationTokenSource(Timeout, time);
        var failure = await TryAsync(_ => Task.CompletedTask, recipient: "", timeout.Token);
        // The outcome of a mail that was sent meanwhile takes precedence.
        Interlocked.CompareExchange(ref _serverFailure, failure, previous);
    }

    private async Task<MailFailure?> TryAsync(Func<SmtpClient, Task> use, string recipient, CancellationToken deadline)
    {
        using var client = new SmtpClient();
        var isReady = false;
        try
        {
            await client.ConnectAsync(options.Value, deadline);
            isReady = true;
            await use(client);
        }
        catch (Exception exception)
        {
            // Catch everything: after any failure, the caller must show or delete the link.
            var cause = deadline.IsCancellationRequested
                ? new TimeoutException($"No response within {Timeout.Seconds} seconds. Check Smtp:Host, Smtp:Port and Smtp:TlsMode.")
                : exception;
            var failure = MailFailure.From(cause, isReady || client.IsConnected, recipient);

            // The regular check has no recipient. Each failed mail is logged.
            var level = string.IsNullOrEmpty(recipient) ? _outage.Add($"{failure.Fault}") : LogLevel.Warning;
            var reply = SmtpReplies.Describe(cause.GetBaseException());
            Log.Failed(logger, level, options.Value.Host!, options.Value.Port, failure.Fault, reply);
            return failure with { AffectsAllMails = !isReady };
        }

        // The server has accepted the mail, so a failure after this point doesn't count.
        await client.DisconnectAsync(quit: true, deadline).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return null;
    }

    private sealed class Transfer : ITransferProgress
    {
        public bool HasBegun { get; private set; }

        public void Report(long bytesTransferred, long totalSize) => Report(bytesTransferred);

        public void Report(long bytesTransferred) => HasBegun = true;
    }

    private static partial class Log
    {
        [LoggerMessage("The mail server {Host}:{Port} failed ({Fault}): {Message}")]
        public static partial void Failed(ILogger logger, LogLevel level, string host, int port, MailFault fault, string message);
    }
}
