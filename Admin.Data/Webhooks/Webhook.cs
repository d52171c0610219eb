namespace Admin.Data.Webhooks;

/// <summary>An endpoint that receives events, with its place in the <see cref="ChangeFeed"/>. All times are in UTC.</summary>
public sealed class Webhook
{
    public const int MaxCount = 20;
    public const int MaxUrlLength = 2000;
    public const string SecretPrefix = "whsec_";

    /// <summary>How long a replaced secret still signs.</summary>
    public static readonly TimeSpan SecretOverlap = TimeSpan.FromHours(24);

    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan MaxFailingTime = TimeSpan.FromDays(5);

    public int Id { get; init; }
    public required string Url { get; set; }

    /// <summary>The chosen <see cref="WebhookTypes"/>, separated by spaces.</summary>
    public required string Events { get; set; }

    /// <summary>Whether a redirect counts as a delivery. It is never followed.</summary>
    public bool AcceptsRedirects { get; set; }
    public string Secret { get; private set; } = CreateSecret();
    public string? PreviousSecret { get; private set; }
    public DateTime? PreviousSecretUntil { get; private set; }

    /// <summary>The last change that was delivered or isn't wanted.</summary>
    public FeedBookmark Bookmark
    {
        get => new(Position, Ticks, Start);
        set => (Position, Ticks, Start) = value;
    }

    /// <summary>The time of a <c>catalogue.reset</c> that has yet to be delivered.</summary>
    public DateTime? ResetAt { get; set; }

    /// <summary>The events of a paused endpoint wait.</summary>
    public bool IsPaused { get; set; }

    /// <summary>Whether the row comes from a backup, and no administrator has allowed sending since.</summary>
    public bool IsHeld { get; init; }
    public int Failures { get; private set; }
    public DateTime? FailingSince { get; private set; }
    public DateTime? RetryAt { get; private set; }

    /// <summary>The <c>webhook-id</c> of the event for which the later ones wait.</summary>
    public string? FailedId { get; private set; }

    /// <summary>The <c>webhook-id</c> of the event that an administrator has skipped last.</summary>
    public string? SkippedId { get; private set; }

    /// <summary>Whether failures have paused the endpoint, and the administrators have yet to get a mail about it.</summary>
    public bool IsPauseMailDue { get; private set; }

    /// <summary>The name in logs and lists. The rest of the address can contain a key.</summary>
    public string Host => new Uri(Url).Authority;

    internal long Position { get; private set; }
    internal long Ticks { get; private set; }
    internal long Start { get; private set; }

    /// <summary>Identifies the only round of deliveries that may run, until <see cref="ClaimedUntil"/> by the database's clock.</summary>
    internal Guid? Claim { get; set; }
    internal DateTime? ClaimedUntil { get; set; }

    /// <summary>Returns the last attempt of the event for which the later ones wait; null if none does.</summary>
    /// <param name="attempts">The newest first.</param>
    public WebhookAttempt? FindBlocking(IEnumerable<WebhookAttempt> attempts) =>
        Failures > 0 && !IsHeld ? attempts.FirstOrDefault(attempt => attempt.SentAt is not null && attempt.MessageId == FailedId) : null;

    public bool Wants(string type) => Events.Split(' ').Contains(type);

    public bool IsDue(DateTime now) => !IsPaused && !IsHeld && (RetryAt is null || RetryAt <= now);

    public IReadOnlyList<string> GetSecrets(DateTime now) => PreviousSecretUntil > now ? [Secret, PreviousSecret!] : [Secret];

    public void ReplaceSecret(DateTime now)
    {
        PreviousSecret = Secret;
        PreviousSecretUntil = now + SecretOverlap;
        Secret = CreateSecret();
    }

    public void ForgetFailures()
    {
        Failures = 0;
        FailingSince = null;
        RetryAt = null;
        FailedId = null;
        IsPauseMailDue &= IsPaused;
    }

    /// <summary>Lets the next round pass over the failed event, and continue with those after it.</summary>
    public void SkipFailed()
    {
        SkippedId = FailedId;
        IsPaused = false;
        ForgetFailures();
    }

    /// <summary>Doubles the wait with each failure, from one second. The receiver can ask for a longer one.</summary>
    internal void AddFailure(WebhookMessage message, DateTime now)
    {
        var attempt = message.Attempt;
        var seconds = Math.Max(Math.Pow(2, Failures), attempt.RetryAfter.TotalSeconds);
        RetryAt = now.AddSeconds(Math.Min(seconds, MaxRetryDelay.TotalSeconds));
        Failures++;
        FailingSince ??= now;
        if (!message.IsRequested)
            FailedId = attempt.MessageId;
        if (!IsPaused && (attempt.IsGone || now - FailingSince >= MaxFailingTime))
        {
            IsPaused = true;
            IsPauseMailDue = true;
        }
    }

    private static string CreateSecret() => SecretPrefix + Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));
}

internal sealed class WebhookModel
    : IEntityTypeConfiguration<Webhook>,
        IEntityTypeConfiguration<WebhookAttempt>,
        IEntityTypeConfiguration<WebhookTotal>
{
    public void Configure(EntityTypeBuilder<Webhook> webhook)
    {
        webhook.ToTable("webhooks").Ignore(row => row.Bookmark);
        webhook.Property(row => row.Url).HasMaxLength(Webhook.MaxUrlLength);
        webhook.Property(row => row.Events).HasMaxLength(500);
        webhook.Property(row => row.Secret).HasMaxLength(100);
        webhook.Property(row => row.PreviousSecret).HasMaxLength(100);
        webhook.Property(row => row.FailedId).HasMaxLength(WebhookAttempt.MaxIdLength);
        webhook.Property(row => row.SkippedId).HasMaxLength(WebhookAttempt.MaxIdLength);
        webhook.Property(row => row.Position);
        webhook.Property(row => row.Ticks);
        webhook.Property(row => row.Start);
        webhook.Property(row => row.Claim);
        webhook.Property(row => row.ClaimedUntil);
    }

    public void Configure(EntityTypeBuilder<WebhookAttempt> attempt)
    {
        attempt.ToTable("webhook_attempts").Ignore(row => row.RetryAfter);
        attempt.HasOne<Webhook>().WithMany().HasForeignKey(row => row.WebhookId);
        attempt.Property(row => row.MessageId).HasMaxLength(WebhookAttempt.MaxIdLength);
        attempt.Property(row => row.Answer).HasMaxLength(WebhookAttempt.MaxAnswerLength);
        attempt.Property(row => row.Type).HasMaxLength(50);
        attempt.Property(row => row.Fault).HasConversion<string>().HasMaxLength(20);
    }

    public void Configure(EntityTypeBuilder<WebhookTotal> total)
    {
        total.ToTable("webhook_totals");
        total.HasKey(row => new { row.WebhookId, row.ProductId });
        total.HasOne<Webhook>().WithMany().HasForeignKey(row => row.WebhookId);
        total.HasIndex(row => new { row.WebhookId, row.WaitingSince }).HasDatabaseName("ix_webhook_totals_waiting_since");
    }
}
