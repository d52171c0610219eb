using System.Diagnostics;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace ProductPlatform.Messaging.Publishing;

/// <summary>
/// An event that waits to be published. The row is inserted in the transaction of the change and deleted after the broker confirms the
/// event.
/// </summary>
/// <param name="type">The event name and routing key.</param>
public sealed class OutboxMessage(string exchange, string type, byte[] body, DateTime occurredAt)
{
    /// <summary>The row number. Rows are committed in any order, so never read only those after the last known number.</summary>
    public long Id { get; private set; }

    /// <summary>The message ID by which consumers detect duplicates. It stays the same when the event is published again.</summary>
    public Guid MessageId { get; private set; } = Guid.CreateVersion7();

    public string Exchange { get; private set; } = exchange;

    public string Type { get; private set; } = type;

    public byte[] Body { get; private set; } = body;

    /// <summary>The version of the product, sent in the header <c>x-version</c>.</summary>
    public long? Version { get; init; }

    /// <summary>The user who liked the product, sent in the header <c>x-user-id</c>.</summary>
    public int? UserId { get; init; }

    /// <summary>The W3C trace context of the request that made the change. The consumer continues this trace.</summary>
    public string? TraceParent { get; private set; } = GetTraceParent(Activity.Current);

    /// <summary>The state of <see cref="TraceParent"/>, unless it has more than 512 characters (W3C Trace Context, 3.3.1.5).</summary>
    public string? TraceState { get; private set; } = GetTraceState(Activity.Current);

    public DateTime OccurredAt { get; private set; } = occurredAt;

    /// <summary>How often the broker returned or rejected the event. Consecutive refusals of the platform's queue count once.</summary>
    public int Attempts { get; private set; }

    public DateTime? NextAttemptAt { get; private set; }

    /// <summary>The reason for the last failed attempt: one of <see cref="Refusals"/>.</summary>
    public string? LastError { get; private set; }

    /// <summary>Sets the trace of an event that is created outside of its request.</summary>
    internal OutboxMessage WithTrace(Activity? activity)
    {
        TraceParent = GetTraceParent(activity);
        TraceState = GetTraceState(activity);
        return this;
    }

    private static string? GetTraceParent(Activity? activity) => activity is { IdFormat: ActivityIdFormat.W3C } ? activity.Id : null;

    private static string? GetTraceState(Activity? activity) => activity?.TraceStateString is { Length: <= 512 } state ? state : null;
}

internal sealed class OutboxModel : IEntityTypeConfiguration<OutboxMessage>
{
    public void Configure(EntityTypeBuilder<OutboxMessage> outbox)
    {
        outbox.ToTable("outbox");
        outbox.HasKey(message => message.Id);
        outbox.Property(message => message.Exchange).HasMaxLength(255);
        outbox.Property(message => message.Type).HasMaxLength(255);
        outbox.Property(message => message.Body).HasColumnType("mediumblob");
        outbox.Property(message => message.TraceParent).HasMaxLength(55);
        outbox.Property(message => message.TraceState).HasMaxLength(512);
        outbox.Property(message => message.LastError).HasMaxLength(500);
        outbox.HasIndex(message => message.MessageId).IsUnique().HasDatabaseName("ux_outbox_message_id");
    }
}
