using System.Threading.Channels;

namespace Admin.Application.SignIn;

/// <summary>A request on the sign-in page for a new password.</summary>
/// <param name="Name">The user name or the email address that was entered.</param>
/// <param name="Page">The URL of the page that opens links.</param>
public sealed record PasswordLinkRequest(string Name, string Page, string Address, CultureInfo Language);

/// <summary>Sends password links in the background, so that the response time doesn't reveal whether an account exists.</summary>
public sealed partial class PasswordLinkRequests(IServiceScopeFactory scopes, TimeProvider time, ILogger<PasswordLinkRequests> logger)
    : BackgroundService
{
    private const int MaxWaiting = 100;

    /// <summary>Together they outlast greylisting, and leave the user more than half of the link's hour.</summary>
    private static readonly TimeSpan[] RetryDelays =
    [
        TimeSpan.FromSeconds(3),
        TimeSpan.FromSeconds(15),
        TimeSpan.FromMinutes(1),
        TimeSpan.FromMinutes(5),
        TimeSpan.FromMinutes(15),
    ];

    private readonly Channel<PasswordLinkRequest> _waiting = Channel.CreateBounded<PasswordLinkRequest>(
        new BoundedChannelOptions(MaxWaiting) { FullMode = BoundedChannelFullMode.DropWrite },
        _ => Log.Dropped(logger, MaxWaiting)
    );

    public void Add(PasswordLinkRequest request) => _waiting.Writer.TryWrite(request);

    /// <summary>Sends the waiting mails before the process ends.</summary>
    public override Task StopAsync(CancellationToken cancellationToken)
    {
        _waiting.Writer.TryComplete();
        return base.StopAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // The limit of links per account also limits this list.
        List<Task> retries = [];
        await foreach (var request in _waiting.Reader.ReadAllAsync(CancellationToken.None))
        {
            CultureInfo.CurrentUICulture = request.Language;
            retries.RemoveAll(retry => retry.IsCompleted);
            if (await RunAsync(sender => sender.CreateAsync(request)) is not { } key)
                continue;

            var needsRetry = await RunAsync(sender => sender.SendAsync(request, key, isLastAttempt: false));
            if (needsRetry)
                retries.Add(RetryAsync(request, key, stoppingToken));
        }

        await Task.WhenAll(retries);
    }

    /// <summary>Repeats a mail without delaying the others. When the process stops, it makes the last attempt immediately.</summary>
    private async Task RetryAsync(PasswordLinkRequest request, string key, CancellationToken stoppingToken)
    {
        foreach (var delay in RetryDelays)
        {
            await Task.Delay(delay, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var isLastAttempt = delay == RetryDelays[^1] || stoppingToken.IsCancellationRequested;
            var needsRetry = await RunAsync(sender => sender.SendAsync(request, key, isLastAttempt));
            if (!needsRetry)
                return;
        }
    }

    private async Task<T?> RunAsync<T>(Func<PasswordLinkSender, Task<T>> step)
    {
        try
        {
            await using var scope = scopes.CreateAsyncScope();
            return await step(scope.ServiceProvider.GetRequiredService<PasswordLinkSender>());
        }
        catch (Exception exception)
        {
            // One failed request must not stop the others.
            Log.Failed(logger, exception);
            return default;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "A request for a forgotten password was dropped, because {Count} others are waiting.")]
        internal static partial void Dropped(ILogger logger, int count);

        [LoggerMessage(LogLevel.Error, "A link for a forgotten password was not sent.")]
        internal static partial void Failed(ILogger logger, Exception exception);
    }
}
