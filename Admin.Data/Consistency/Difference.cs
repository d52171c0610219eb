namespace Admin.Data.Consistency;

public enum SubjectKind
{
    Product,
    Settings,
    Renames,
    Page,

    /// <summary>The likes of a product, and their removals.</summary>
    Like,
}

/// <summary>Something that both services store.</summary>
/// <param name="Id">The ID of the product or the page; otherwise 0.</param>
public readonly record struct Subject(SubjectKind Kind, int Id = 0);

public enum DifferenceCause
{
    /// <summary>The event can still be in an outbox or a queue. This is not reported.</summary>
    InTransit,

    /// <summary>The event is lost, and no repair was tried.</summary>
    Lost,

    /// <summary>The repair has failed, as it does for a dead letter.</summary>
    Refused,

    /// <summary>The repair has waited for a lock in vain.</summary>
    Locked,

    /// <summary>Main has a change that Admin lacks.</summary>
    MainIsAhead,

    /// <summary>Admin can't prove that it hasn't counted a like.</summary>
    Undecided,

    /// <summary>Admin has counted likes that Main lacks, as after a restore of Main.</summary>
    LostInMain,
}

/// <summary>What the last round of the comparison has left. The next round compares it again.</summary>
/// <param name="Version">The version of the missing event; 0 for likes.</param>
/// <param name="Since">The start of the round that first found it, in UTC.</param>
/// <param name="RetryAt">When a refused repair or an undecided count is tried again, in UTC.</param>
public sealed record Difference(SubjectKind Kind, int SubjectId, DifferenceCause Cause, long Version, DateTime Since, DateTime? RetryAt)
{
    public long Id { get; init; }

    public Subject Subject => new(Kind, SubjectId);
}

internal sealed class DifferenceModel : IEntityTypeConfiguration<Difference>
{
    public void Configure(EntityTypeBuilder<Difference> difference)
    {
        difference.ToTable("consistency_differences");
        difference.Property(row => row.Kind).HasConversion<string>().HasMaxLength(20);
        difference.Property(row => row.Cause).HasConversion<string>().HasMaxLength(20);
    }
}
