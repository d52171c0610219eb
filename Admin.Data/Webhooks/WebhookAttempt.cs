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

    /// <summary>In Unicode code points.</summary>
    public const int MaxAnswerLength = 300;

    internal const int MaxIdLength = 100;

    public long Id { get; init; }
    public int WebhookId { get; init; }

    /// <summary>The header <c>webhook-id</c>.</summary>
    public required string MessageId { get; init; }
    public required string Type { get; init; }
    public int? ProductId { get; init; }
    public DateTime OccurredAt { get; init; }
    public DateTime? SentAt { get; init; }
    public int Milliseconds { get; init; }

    /// <summary>The HTTP status.</summary>
    public int? Status { get; init; }

    /// <summary>The beginning of a refusal's body as one line, or the target of a redirect.</summary>
    public string? Answer { get; init; }
    public WebhookFault? Fault { get; init; }
    public TimeSpan RetryAfter { get; init; }

    /// <summary>Whether the answer was a redirect, and the endpoint counts that as a delivery.</summary>
    public bool IsAcceptedRedirect { get; init; }

    /// <summary>Whether an administrator has skipped the event, so that no request was sent.</summary>
    public bool IsSkipped { get; init; }

    public bool IsDelivered => Status is >= 200 and < 300 || IsAcceptedRedirect;

    /// <summary>Whether the next event can follow.</summary>
    public bool IsDone => IsDelivered || IsSkipped;

    public bool IsRedirect => Status is >= 300 and < 400;

    /// <summary>Whether the receiver can have processed the event before it redirected. Other redirects ask for the request again.</summary>
    public bool IsRedirectToResult => Status is 302 or 303;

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

    public WebhookAttempt Repeat() =>
        new()
        {
            WebhookId = WebhookId,
            MessageId = MessageId,
            Type = Type,
            ProductId = ProductId,
            OccurredAt = OccurredAt,
        };
}
