namespace Admin.Data.Webhooks;

/// <summary>Why an attempt got no answer. The names are stored.</summary>
public enum WebhookFault
{
    NotPublic,
    Unreachable,
    Certificate,
    TimedOut,
}

/// <summary>An event with the outcome of sending it. A stored one without <see cref="SentAt"/> is a request of an administrator.</summary>
public sealed record WebhookAttempt
{
    /// <summary>The number of finished attempts that an endpoint keeps, and of requests that can wait.</summary>
    public const int MaxKept = 20;

    public long Id { get; init; }
    public int WebhookId { get; init; }

    /// <summary>The header <c>webhook-id</c>.</summary>
    public required string MessageId { get; init; }
    public required string Type { get; init; }
    public int? ProductId { get; init; }
    public DateTime OccurredAt { get; init; }
    public DateTime? SentAt { get; init; }
    public int Milliseconds { get; init; }

    /// <summary>The HTTP status. The body of an answer is never read.</summary>
    public int? Status { get; init; }
    public WebhookFault? Fault { get; init; }
    public TimeSpan RetryAfter { get; init; }

    public bool IsDelivered => Status is >= 200 and < 300;

    public bool IsGone => Status == 410;

    /// <param name="key">Tells the event from others of the same time. The time is part of the ID, because a restore uses keys again.</param>
    public static WebhookAttempt Create(Webhook webhook, string type, string key, DateTime occurredAt, int? productId = null) =>
        new()
        {
            WebhookId = webhook.Id,
            MessageId = $"msg_{webhook.Id}_{key}_{occurredAt.Ticks:x}",
            Type = type,
            ProductId = productId,
            OccurredAt = occurredAt,
        };

    public WebhookAttempt Repeat() => this with { Id = 0, SentAt = null, Milliseconds = 0, Status = null, Fault = null };
}
