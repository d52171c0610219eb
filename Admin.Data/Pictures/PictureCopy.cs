using ProductPlatform.Catalogue;

namespace Admin.Data.Pictures;

/// <summary>The order to copy a picture of a product from another site. A copied picture has <see cref="FinishedAt"/> and no failure.</summary>
public sealed class PictureCopy
{
    public long Id { get; init; }

    public int ProductId { get; init; }

    public required string Address { get; init; }

    public required string Actor { get; init; }

    public DateTime CreatedAt { get; init; }

    /// <summary>The UTC time from which a process can take the order. Taking it moves this time, so the order outlasts a killed process.</summary>
    public DateTime DueAt { get; init; }

    public int Attempts { get; init; }

    public DateTime? FinishedAt { get; init; }

    /// <summary>The code of the reason, which the dashboard translates.</summary>
    public string? Failure { get; init; }
}

internal sealed class PictureCopyModel : IEntityTypeConfiguration<PictureCopy>
{
    public void Configure(EntityTypeBuilder<PictureCopy> copy)
    {
        copy.ToTable("picture_copies");
        copy.Property(c => c.Address).HasMaxLength(ProductContent.MaxTextLength);
        copy.Property(c => c.Actor).HasMaxLength(150);
        copy.Property(c => c.Failure).HasMaxLength(40);
        copy.HasIndex(c => new { c.FinishedAt, c.DueAt }).HasDatabaseName("ix_picture_copies_due");
        copy.HasIndex(c => c.ProductId).HasDatabaseName("ix_picture_copies_product_id");
    }
}
