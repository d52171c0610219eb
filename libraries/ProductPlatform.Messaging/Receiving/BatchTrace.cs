using System.Diagnostics;

namespace ProductPlatform.Messaging.Receiving;

/// <summary>
/// Starts a "process" span for each message of a batch, in the trace of the message. The first span is the parent of the transaction, and
/// the others link to it, as the OpenTelemetry semantic conventions for messaging spans recommend.
/// </summary>
internal sealed class BatchTrace : IDisposable
{
    private readonly List<Activity> _spans = [];

    /// <summary>Starts the spans and makes the first one current.</summary>
    internal BatchTrace(string queue, IReadOnlyList<Delivery> deliveries, string operation = "process")
    {
        foreach (var delivery in deliveries)
        {
            // A message without a trace context must start a new trace, not join the trace of another message.
            Activity.Current = null;
            var links = _spans.Take(1).Select(first => new ActivityLink(first.Context));
            var parent = GetParent(delivery.Properties);
            if (MessagingMetrics.Traces.StartActivity($"{operation} {queue}", ActivityKind.Consumer, parent, links: links) is { } span)
            {
                span.SetTag("messaging.system", "rabbitmq")
                    .SetTag("messaging.destination.name", queue)
                    .SetTag("messaging.message.id", delivery.Properties.MessageId);
                _spans.Add(span);
            }
        }

        Activity.Current = _spans.FirstOrDefault();
        Activity.Current?.SetTag("messaging.batch.message_count", deliveries.Count);
    }

    internal void Fail(string reason) => _spans.ForEach(span => span.SetStatus(ActivityStatusCode.Error, reason));

    public void Dispose() => _spans.ForEach(span => span.Dispose());

    /// <summary>Reads the trace context of a message. Returns the default value if there is none.</summary>
    internal static ActivityContext GetParent(IReadOnlyBasicProperties properties)
    {
        var (parent, state) = (properties.ReadText(MessageHeaders.TraceParent), properties.ReadText(MessageHeaders.TraceState));
        return ActivityContext.TryParse(parent, state, out var context) ? context : default;
    }
}
