using Microsoft.EntityFrameworkCore.Metadata.Builders;
using ProductPlatform.Catalogue;

namespace Main.Data.Products;

/// <summary>Main's copy of a product, built from Admin's events.</summary>
public sealed class Product : ProductColumns
{
    /// <summary>The product's ID in Admin.</summary>
    public int Id { get; init; }

    /// <summary>The version of the newest applied event; 0 if all events had no version.</summary>
    public long Version { get; set; }

    /// <summary>The UTC time of the deletion, or null. The row remains, so that a late event does not restore the product.</summary>
    public DateTime? DeletedAt { get; set; }

    /// <summary>The UTC time at which the newest event was applied.</summary>
    public DateTime ChangedAt { get; set; }

    /// <summary>The UTC time at which the shop first showed the product; null if an earlier version has stored it.</summary>
    public DateTime? PublishedAt { get; set; }

    /// <summary>Identifies the product in feed readers, also among those of other shops; null if an earlier version has published it.</summary>
    public Guid? FeedId { get; set; }

    /// <summary>The total of the product's likes. It changes in the transactions that add and remove them.</summary>
    public int Likes { get; internal init; }
}

internal sealed class ProductModel : IEntityTypeConfiguration<Product>
{
    public void Configure(EntityTypeBuilder<Product> product)
    {
        product.ToTable("product");
        product.Property(p => p.Id).ValueGeneratedNever();

        // Prevents a worker from overwriting a newer version that another worker stored at the same time.
        product.Property(p => p.Version).IsConcurrencyToken();
        product.HasIndex(p => p.DeletedAt).HasDatabaseName("ix_product_deleted_at");
        product.HasIndex(p => p.ChangedAt).HasDatabaseName("ix_product_changed_at");

        // Covers the sum of the totals.
        product.HasIndex(p => new { p.DeletedAt, p.Likes }).HasDatabaseName("ix_product_likes");
    }
}
