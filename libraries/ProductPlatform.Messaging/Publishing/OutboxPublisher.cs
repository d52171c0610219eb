using System.Diagnostics;

namespace ProductPlatform.Messaging.Publishing;

/// <summary>The outcome of one publish.</summary>
/// <param name="Refusal">The reason why the broker returned or rejected the message. If it is null and the message is not confirmed, the
/// outcome is unknown.</param>
internal readonly record struct PublishOutcome(bool Confirmed, string? Refusal);

/// <summary>The reasons in <see cref="OutboxMessage.LastError"/>. They decide the route of the next attempt, so the texts must not change.</summary>
internal static class Refusals
{
    /// <summary>No queue has the event.</summary>
    internal const string Returned = "returned: no queue is bound for it";

    /// <summary>At least one queue refused the event, and all others have it. The broker doesn't say which one.</summary>
    internal const string ByAnyQueue = "refused by the broker";

    /// <summary>The platform's queue didn't take the event when it was sent only there.</summary>
    internal const string ByOwnQueue = "refused by the platform's queue";
}

/// <summary>Publishes messages in parallel. They are persistent and mandatory, and the broker confirms each one.</summary>
/// <param name="channel">A channel that tracks confirms.</param>
/// <param name="keepsWaiting">Whether the timeout of a confirm doesn't apply now.</param>
internal sealed class OutboxPublisher(
    IChannel channel,
    Func<bool> keepsWaiting,
    string appId,
    MessagingOptions options,
    MessagingMetrics metrics
)
{
    private volatile Exception? _problem;

    /// <summary>Set after an unknown outcome. Close the connection then, because its confirms can't be assigned to messages.</summary>
    internal Exception? Problem => _problem;

    /// <summary>Publishes messages and waits for their outcomes, which are returned in the order of the messages.</summary>
    /// <param name="route">Replaces the exchange and the routing key of the messages.</param>
    internal async Task<PublishOutcome[]> PublishAsync(IReadOnlyList<OutboxMessage> messages, QueueBinding? route = null)
    {
        // The client's rate limiter does not limit unconfirmed messages, and it rejects publishes when many are waiting.
        using var window = new SemaphoreSlim(options.PublishWindow);
        var publishes = new List<Task<PublishOutcome>>(messages.Count);
        foreach (var message in messages)
        {
            await window.WaitAsync(CancellationToken.None);
            publishes.Add(PublishAsync(message, route, window));
        }

        return await Task.WhenAll(publishes);
    }

    private async Task<PublishOutcome> PublishAsync(OutboxMessage message, QueueBinding? route, SemaphoreSlim window)
    {
        try
        {
            if (_problem is not null)
                return default;

            using var activity = StartActivity(message);
            metrics.CountPublished(message.Type);

            // Never cancel a publish, because that corrupts the client's numbering of confirms (rabbitmq-dotnet-client #1900).
            var properties = CreateProperties(message, appId, activity, options);
            var publishing = channel.BasicPublishAsync(
                route?.Exchange ?? message.Exchange,
                route?.RoutingKey ?? message.Type,
                mandatory: true,
                properties,
                message.Body
            );
            await WaitForConfirmAsync(publishing.AsTask());
            metrics.CountConfirmed(message.Type);
            return new PublishOutcome(true, null);
        }
        catch (PublishException exception)
        {
            metrics.CountReturned(message.Type);
            return new PublishOutcome(false, exception.IsReturn ? Refusals.Returned : Refusals.ByAnyQueue);
        }
        catch (Exception exception)
        {
            // Catch everything: the outcome is unknown.
            _problem = exception;
            return default;
        }
        finally
        {
            window.Release();
        }
    }

    /// <summary>
    /// Waits for the confirm. The timeout does not apply while the broker blocks the connection, because it would also block a new one.
    /// </summary>
    /// <exception cref="TimeoutException">The broker did not confirm the message in time.</exception>
    private async Task WaitForConfirmAsync(Task publish)
    {
        while (true)
        {
            try
            {
                await publish.WaitAsync(options.ConfirmTimeout);
                return;
            }
            catch (TimeoutException) when (keepsWaiting())
            {
                // Continue to wait.
            }
        }
    }

    /// <summary>Creates the properties of an event. Each publish needs new ones, because the client adds a header to them.</summary>
    internal static BasicProperties CreateProperties(OutboxMessage message, string appId, Activity? activity, MessagingOptions options)
    {
        Dictionary<string, object?> headers = new()
        {
            [MessageHeaders.TraceParent] = activity?.Id ?? message.TraceParent,
            [MessageHeaders.TraceState] = message.TraceState,
            [MessageHeaders.Version] = message.Version,
            [MessageHeaders.UserId] = message.UserId,
        };
        return new BasicProperties
        {
            Type = message.Type,
            ContentType = options.LegacyContentType ? message.Type : "application/json",
            DeliveryMode = DeliveryModes.Persistent,
            MessageId = message.MessageId.ToString(),
            Timestamp = new AmqpTimestamp(
                new DateTimeOffset(DateTime.SpecifyKind(message.OccurredAt, DateTimeKind.Utc)).ToUnixTimeSeconds()
            ),
            AppId = appId,
            Headers = headers.Where(header => header.Value is not null).ToDictionary(),
        };
    }

    private static Activity? StartActivity(OutboxMessage message) =>
        ActivityContext.TryParse(message.TraceParent, message.TraceState, out var parent)
            ? MessagingMetrics.Traces.StartActivity($"relay {message.Type}", ActivityKind.Internal, parent)
            : null;
}
