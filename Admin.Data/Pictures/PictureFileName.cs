using System.Text;
using ProductPlatform.Catalogue;

namespace Admin.Data.Pictures;

/// <summary>Connects a file name to the picture that was last uploaded under it. A picture can have several file names.</summary>
internal sealed class PictureFileName
{
    /// <summary>A hash, because names have any length, and the databases would also treat "rose" and "rosé" as equal.</summary>
    public required string Hash { get; init; }

    public required string PictureName { get; init; }

    /// <summary>Ignores folders, case, and whether accents are separate characters, as they are on macOS. A web address counts whole.</summary>
    internal static string GetHash(string path)
    {
        if (ProductDetails.IsWebLink(path))
            return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(path)));

        var name = path[(path.LastIndexOfAny(['/', '\\']) + 1)..].Trim();
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(CanonicalForm.Compose(name).ToUpperInvariant())));
    }
}

internal sealed class PictureFileNameModel : IEntityTypeConfiguration<PictureFileName>
{
    public void Configure(EntityTypeBuilder<PictureFileName> file)
    {
        file.ToTable("picture_file_names");
        file.HasKey(f => f.Hash);
        file.Property(f => f.Hash).HasMaxLength(64);
        file.Property(f => f.PictureName).HasMaxLength(32);
        file.HasIndex(f => f.PictureName).HasDatabaseName("ix_picture_file_names_picture_name");
    }
}
