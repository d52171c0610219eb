using System.Diagnostics;

namespace ProductPlatform.Messaging.Publishing;

/// <summary>
/// Keeps the original <c>traceparent</c> header of dead letters. In all other messages, the client replaces it with its publish span,
/// whose parent is the span of the change.
/// </summary>
internal sealed class TracePropagator : DistributedContextPropagator
{
    public override IReadOnlyCollection<string> Fields => Current.Fields;

    public override void Inject(Activity? activity, object? carrier, PropagatorSetterCallback? setter)
    {
        if (carrier is IDictionary<string, object?> headers && !headers.ContainsKey(MessageHeaders.Reason))
            Current.Inject(activity, carrier, setter);
    }

    public override void ExtractTraceIdAndState(
        object? carrier,
        PropagatorGetterCallback? getter,
        out string? traceId,
        out string? traceState
    ) => Current.ExtractTraceIdAndState(carrier, getter, out traceId, out traceState);

    public override IEnumerable<KeyValuePair<string, string?>>? ExtractBaggage(object? carrier, PropagatorGetterCallback? getter) =>
        Current.ExtractBaggage(carrier, getter);
}
