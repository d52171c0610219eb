using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace ProductPlatform.Messaging.Receiving;

/// <summary>The oldest message of a queue that a worker can't apply.</summary>
/// <param name="Since">When it began to wait, in UTC.</param>
/// <param name="SeenAt">When it was last seen waiting, by the same clock.</param>
/// <param name="ProductId">0 if the product is unknown, or the event has none.</param>
public sealed record StuckMessage(string Queue, DateTime Since, DateTime SeenAt, int ProductId, string? Reason)
{
    /// <summary>A row that isn't renewed for this time belongs to a worker that has ended.</summary>
    private static readonly TimeSpan Lifetime = TimeSpan.FromSeconds(30);

    internal TimeSpan Age => SeenAt - Since;

    /// <summary>Returns the messages that the workers of this database have reported.</summary>
    public static Task<List<StuckMessage>> ReadAsync(DbContext db, TimeProvider time, CancellationToken cancellationToken)
    {
        var oldest = time.GetUtcNow().UtcDateTime - Lifetime;
        return db.Set<StuckMessage>().AsNoTracking().Where(message => message.SeenAt > oldest).ToListAsync(cancellationToken);
    }

    /// <summary>Describes the oldest of the messages of each queue.</summary>
    public static string Describe(IEnumerable<StuckMessage> messages) =>
        string.Join(
            "; ",
            from message in messages.OrderByDescending(message => message.Age).DistinctBy(message => message.Queue)
            let product = message.ProductId > 0 ? $", for product {message.ProductId}" : ""
            let reason = message.Reason is null ? "" : $": {message.Reason}"
            select $"the oldest message of {message.Queue} has waited {message.Age.TotalSeconds:0} s{product}{reason}"
        );
}

internal sealed class StuckMessageModel : IEntityTypeConfiguration<StuckMessage>
{
    public void Configure(EntityTypeBuilder<StuckMessage> message)
    {
        message.ToTable("stuck_messages");
        message.HasKey(row => row.Queue);
        message.Property(row => row.Queue).HasMaxLength(100);
        message.Property(row => row.Reason).HasColumnType("text");
    }
}
