using System.Diagnostics.Metrics;
using Admin.Data.Webhooks;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace Admin.Worker.Webhooks;

internal sealed class WebhookMetrics
{
    private static readonly string[] States = ["working", "failing", "paused", "held"];

    private readonly Counter<long> _attempts;

    public WebhookMetrics(IMeterFactory meters)
    {
        var meter = meters.Create("ProductPlatform.Webhooks");
        _attempts = meter
            .CreateCounter<long>("webhooks.attempts", "{request}", "The requests to endpoints, by outcome.")
            .StartAtZero("outcome", "delivered", "failed");
        meter.CreateObservableGauge("webhooks.endpoints", () => States.Select(Count), "{endpoint}", "The endpoints, by state.");
    }

    internal IReadOnlyList<Webhook> Endpoints { get; set; } = [];

    internal void Add(WebhookAttempt attempt) =>
        _attempts.Add(1, new KeyValuePair<string, object?>("outcome", attempt.IsDelivered ? "delivered" : "failed"));

    /// <summary>An endpoint that was paused because of its failures still counts as failing.</summary>
    private static string GetState(Webhook webhook) =>
        webhook switch
        {
            { IsHeld: true } => "held",
            { Failures: > 0 } => "failing",
            { IsPaused: true } => "paused",
            _ => "working",
        };

    private Measurement<int> Count(string state) =>
        new(Endpoints.Count(webhook => GetState(webhook) == state), new KeyValuePair<string, object?>("state", state));
}
