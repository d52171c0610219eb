using System.Diagnostics;
using Admin.Data.Webhooks;
using ProductPlatform.Database.Transactions;

namespace Admin.Worker.Webhooks;

/// <summary>Sends the events of one endpoint until none is left or one fails. It holds no database connection while it waits for an answer.</summary>
internal sealed partial class WebhookDelivery(
    int id,
    IServiceScopeFactory scopes,
    WebhookSender sender,
    TimeProvider time,
    ILogger<WebhookDelivery> logger
)
{
    /// <summary>Comparing likes reads all products, so a large catalogue waits this many times as long as that took.</summary>
    private const int PausesPerComparison = 30;

    private static readonly ActivitySource Traces = new("ProductPlatform.Webhooks");
    private static readonly TimeSpan MinLikeInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxLikeInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan SavingTime = TimeSpan.FromSeconds(5);

    /// <summary>The version of the products up to which everything is delivered.</summary>
    private long? _deliveredVersion;
    private Comparison? _likes;

    internal Task Running { get; private set; } = Task.CompletedTask;

    private DateTime Now => time.GetUtcNow().UtcDateTime;

    internal bool MayHaveEvents(Webhook webhook, long version) =>
        webhook.IsDue(Now)
        && (version != _deliveredVersion || webhook is { ResetAt: not null } or { Failures: > 0 } || AreLikesDue(webhook, version));

    internal void Start(long version, CancellationToken stopping) => Running = RunAsync(version, stopping);

    private bool AreLikesDue(Webhook webhook, long version) =>
        webhook.Wants(WebhookTypes.LikesChanged)
        && (_likes is null || (_likes.Version != version && time.GetElapsedTime(_likes.Started) >= _likes.Pause));

    private async Task RunAsync(long version, CancellationToken stopping)
    {
        _deliveredVersion = null;
        try
        {
            bool hasMore;
            do
            {
                await using var scope = scopes.CreateAsyncScope();
                var round = await WebhookRound.TryClaimAsync(
                    scope.ServiceProvider.GetRequiredService<AdminDbContext>(),
                    time,
                    id,
                    stopping
                );
                hasMore = round is not null && await DeliverAsync(round, version, stopping);
            } while (hasMore);
        }
        catch (Exception exception)
        {
            // Catch everything: the next round reads the same events.
            if (!stopping.IsCancellationRequested && !DatabaseFailure.IsUnusable(exception))
                Log.Interrupted(logger, id, exception);
        }
    }

    /// <returns>Whether further events can follow at once.</returns>
    private async Task<bool> DeliverAsync(WebhookRound round, long version, CancellationToken stopping)
    {
        List<WebhookMessage> sent = [];
        var started = time.GetUtcNow();
        try
        {
            if (AreLikesDue(round.Webhook, version))
                await CompareLikesAsync(round, version, stopping);

            await foreach (var message in round.ReadAsync(stopping))
            {
                if (!round.HasTime)
                    return true;

                var attempt =
                    !message.IsRequested && message.Attempt.MessageId == round.Webhook.SkippedId
                        ? message.Attempt with
                        {
                            IsSkipped = true,
                            SentAt = Now,
                        }
                        : await sender.SendAsync(round.Webhook, message, stopping);
                sent.Add(message.WithOutcome(attempt));
                if (!attempt.IsDone)
                    return false;
            }
        }
        finally
        {
            Trace(started, sent);
            await FinishAsync(round, sent);
        }

        _deliveredVersion = round.IsLast ? version : null;
        return !round.IsLast && round.Webhook.IsDue(Now);
    }

    /// <summary>As for a job, the span is created afterward, because many rounds find nothing to send.</summary>
    private void Trace(DateTimeOffset started, List<WebhookMessage> sent)
    {
        if (sent is not [.., var last])
            return;

        using var span = Traces.StartActivity("job webhooks", ActivityKind.Internal, parentContext: default, startTime: started);
        span?.SetTag("job.items", sent.Count).SetTag("webhook.id", id).SetEndTime(Now);
        if (last.Attempt is { IsDone: false })
            span?.SetStatus(ActivityStatusCode.Error);
    }

    private async Task CompareLikesAsync(WebhookRound round, long version, CancellationToken stopping)
    {
        var started = time.GetTimestamp();
        await round.CompareLikesAsync(stopping);
        var ticks = Math.Clamp(time.GetElapsedTime(started).Ticks * PausesPerComparison, MinLikeInterval.Ticks, MaxLikeInterval.Ticks);
        _likes = new Comparison(version, started, TimeSpan.FromTicks(ticks));
    }

    /// <summary>Also runs while the process stops, so that the next one neither waits for the claim nor repeats events.</summary>
    private async Task FinishAsync(WebhookRound round, List<WebhookMessage> sent)
    {
        using var timeout = new CancellationTokenSource(SavingTime);
        if (await round.FinishAsync(sent, timeout.Token) is not { } webhook || sent is not [.., { Attempt: { IsDone: false } failed }])
            return;

        var outcome = $"{failed.Status}{failed.Fault}";
        if (webhook.IsPaused && !round.Webhook.IsPaused)
            Log.Paused(logger, id, webhook.Host, outcome);
        else if (webhook.Failures == 1)
            Log.Failed(logger, id, webhook.Host, outcome);
    }

    private sealed record Comparison(long Version, long Started, TimeSpan Pause);

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Webhook {Id} to {Host} failed ({Outcome}). It is tried again.")]
        internal static partial void Failed(ILogger logger, int id, string host, string outcome);

        [LoggerMessage(LogLevel.Warning, "Webhook {Id} to {Host} failed ({Outcome}) and is paused. Resume it in the dashboard.")]
        internal static partial void Paused(ILogger logger, int id, string host, string outcome);

        [LoggerMessage(LogLevel.Warning, "The deliveries of webhook {Id} were interrupted. They are tried again.")]
        internal static partial void Interrupted(ILogger logger, int id, Exception failure);
    }
}
