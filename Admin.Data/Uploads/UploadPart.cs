namespace Admin.Data.Uploads;

/// <summary>A part of a file that waits for its import. A whole file can be larger than the largest packet that a server accepts.</summary>
public sealed class UploadPart
{
    public const string Table = "upload_parts";

    /// <summary>Keeps the copies that EF Core and the driver make off the large object heap, which is rarely collected.</summary>
    internal const int MaxBytes = 64 * 1024;

    public Guid UploadId { get; init; }

    /// <summary>The position of the first byte in the file.</summary>
    public int Start { get; init; }

    /// <summary>The size of the whole file in bytes.</summary>
    public int FileSize { get; init; }

    public required byte[] Content { get; init; }

    /// <summary>The user who uploaded the file. Other users can't read it.</summary>
    public required string Actor { get; init; }

    public DateTime ExpiresAt { get; init; }
}

internal sealed class UploadPartModel : IEntityTypeConfiguration<UploadPart>
{
    public void Configure(EntityTypeBuilder<UploadPart> part)
    {
        part.ToTable(UploadPart.Table);
        part.HasKey(p => new { p.UploadId, p.Start });
        part.Property(p => p.Actor).HasMaxLength(150);
        part.HasIndex(p => p.ExpiresAt).HasDatabaseName("ix_upload_parts_expires_at");
    }
}
