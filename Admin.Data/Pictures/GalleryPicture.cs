namespace Admin.Data.Pictures;

/// <summary>An uploaded picture that a product has or had in its gallery. The clean-up finds the galleries by these rows.</summary>
internal sealed class GalleryPicture
{
    public required string PictureName { get; init; }

    public int ProductId { get; init; }
}

internal sealed class GalleryPictureModel : IEntityTypeConfiguration<GalleryPicture>
{
    public void Configure(EntityTypeBuilder<GalleryPicture> picture)
    {
        picture.ToTable("gallery_pictures");
        picture.HasKey(p => new { p.PictureName, p.ProductId });
        picture.Property(p => p.PictureName).HasMaxLength(32);
    }
}
