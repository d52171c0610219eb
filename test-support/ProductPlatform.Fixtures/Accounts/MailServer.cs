using System.Buffers;
using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Security.Cryptography.X509Certificates;
using MimeKit;
using ProductPlatform.TestEnvironment;
using SmtpServer;
using SmtpServer.Authentication;
using SmtpServer.Net;
using SmtpServer.Protocol;
using SmtpServer.Storage;

namespace ProductPlatform.Fixtures.Accounts;

/// <summary>Runs an SMTP server that keeps the received mail. It doesn't accept recipients at <c>nowhere.example</c>.</summary>
internal sealed class MailServer : MessageStore, IAsyncDisposable
{
    internal const string User = "dashboard";
    internal const string Password = "password of the dashboard";

    private readonly ConcurrentBag<MimeMessage> _received = [];
    private readonly CancellationTokenSource _stop = new();
    private readonly IPAddress _address;
    private readonly Task _run;

    /// <param name="certificate">The certificate for STARTTLS; null for a server without TLS.</param>
    /// <param name="address">The address in a test network; null for loopback.</param>
    internal MailServer(X509Certificate2? certificate = null, bool isImplicitTls = false, IPAddress? address = null)
    {
        _address = address ?? IPAddress.Loopback;
        var options = new SmtpServerOptionsBuilder()
            .Endpoint(endpoint =>
            {
                endpoint.Endpoint(new IPEndPoint(_address, 0)).AllowUnsecureAuthentication(certificate is null);
                if (certificate is not null)
                    endpoint.Certificate(certificate).IsSecure(isImplicitTls);
            })
            .Build();
        var services = new SmtpServer.ComponentModel.ServiceProvider();
        var listeners = new EndpointListenerFactory();
        listeners.EndpointStarted += (_, started) => Port = ((IPEndPoint)started.LocalEndPoint).Port;
        services.Add((IEndpointListenerFactory)listeners);
        services.Add((IMessageStore)this);
        services.Add(new DelegatingUserAuthenticator((user, password) => Accept("AUTH") && (user, password) == (User, Password)));
        services.Add(new DelegatingMailboxFilter((_, _) => Accept("MAIL"), (_, to, _) => Accept("RCPT") && to.Host != "nowhere.example"));
        _run = new SmtpServer.SmtpServer(options, services).StartAsync(_stop.Token);
    }

    /// <summary>The reply codes of commands that fail.</summary>
    internal ConcurrentDictionary<string, int> Errors { get; } = new();

    /// <summary>The text of those replies.</summary>
    internal string ErrorText { get; set; } = "Error";

    /// <summary>The recipient whose mail the server keeps, and then never confirms.</summary>
    internal string? SilentFor { get; set; }

    internal int Port { get; private set; }

    /// <summary>The settings with which the dashboard uses this server.</summary>
    internal (string Key, string Value)[] Settings =>
        [
            ("Smtp:Host", _address.ToString()),
            ("Smtp:Port", Port.ToString(CultureInfo.InvariantCulture)),
            ("Smtp:Tls", "false"),
            ("Smtp:User", User),
            ("Smtp:Password", Password),
            ("Smtp:From", "Shop <shop@example.org>"),
        ];

    /// <summary>Waits for a mail to an address.</summary>
    internal async Task<MimeMessage> ReceiveAsync(string address)
    {
        await Eventually.IsTrueAsync(() => Task.FromResult(SentTo(address).Count > 0), $"mail to {address}");
        return SentTo(address)[0];
    }

    internal List<MimeMessage> SentTo(string address) =>
        [.. _received.Where(message => message.To.Mailboxes.Any(to => to.Address == address))];

    public override async Task<SmtpResponse> SaveAsync(
        ISessionContext context,
        IMessageTransaction transaction,
        ReadOnlySequence<byte> buffer,
        CancellationToken cancellationToken
    )
    {
        using var stream = new MemoryStream(buffer.ToArray());
        var message = await MimeMessage.LoadAsync(stream, cancellationToken);
        // MimeKit parses the recipients when they are first read, which isn't thread-safe. Do that before a test can see the message.
        var recipient = message.To.Mailboxes.First().Address;
        _received.Add(message);
        if (recipient == SilentFor)
            await Task.Delay(Timeout.Infinite, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return SmtpResponse.Ok;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _run;
        _stop.Dispose();
    }

    private bool Accept(string command) =>
        Errors.TryGetValue(command, out var code)
            ? throw new SmtpResponseException(new SmtpResponse((SmtpReplyCode)code, ErrorText))
            : true;
}
