namespace Admin.Data.Pictures;

/// <summary>An uploaded picture. Its files are in the picture storage.</summary>
public sealed class StoredPicture
{
    /// <summary>A hash of the uploaded file, so that browsers can cache it forever and the same photo is stored once.</summary>
    public required string Name { get; init; }

    /// <summary>The width of the large picture in pixels.</summary>
    public int Width { get; init; }
    public int Height { get; init; }

    /// <summary>The size of all files in bytes.</summary>
    public int Size { get; init; }

    /// <summary>The user who uploaded the picture last.</summary>
    public required string Actor { get; init; }

    /// <summary>The UTC time of the last upload.</summary>
    public DateTime UploadedAt { get; init; }

    /// <summary>The UTC time until which anybody can read a new picture that nothing uses yet; null after its first use.</summary>
    public DateTime? PublicUntil { get; init; }

    /// <summary>Whether the picture can be older than the files for link previews. A migration sets it, and Admin.Api checks these.</summary>
    public bool MayLackPreview { get; init; }
}

internal sealed class StoredPictureModel : IEntityTypeConfiguration<StoredPicture>
{
    public void Configure(EntityTypeBuilder<StoredPicture> picture)
    {
        picture.ToTable("pictures");
        picture.HasKey(p => p.Name);
        picture.Property(p => p.Name).HasMaxLength(32);
        picture.Property(p => p.Actor).HasMaxLength(150);
        picture.HasIndex(p => p.UploadedAt).HasDatabaseName("ix_pictures_uploaded_at");
    }
}
