using Microsoft.EntityFrameworkCore.Metadata.Builders;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;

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

    /// <summary>The <see cref="ChangedAt"/> after Admin's last event. They differ after a change by another producer or an earlier release.</summary>
    public DateTime? AdminChangedAt { get; set; }

    /// <summary>The bits of the members that Admin's events have contained since any other change. The others can be another producer's.</summary>
    public long AdminMembers { get; set; }

    /// <summary>Whether an event of Admin made the last change. Admin must then have the same content, unless it was restored.</summary>
    public bool IsFromAdmin => AdminChangedAt == ChangedAt;

    /// <summary>The UTC time at which the shop first showed the product; null if an earlier version has stored it.</summary>
    public DateTime? PublishedAt { get; set; }

    /// <summary>Identifies the product in feed readers, also among those of other shops; null if an earlier version has published it.</summary>
    public Guid? FeedId { get; set; }

    /// <summary>The total of the product's likes. It changes in the transactions that add and remove them.</summary>
    public int Likes { get; internal init; }

    /// <summary>Returns the content to compare with Admin's, without the values of other producers that Admin's events have left.</summary>
    public ProductContent GetComparedContent() =>
        IsFromAdmin ? MemberSet.Known.Except(new MemberSet(AdminMembers)).Copy(ProductContent.Empty, Content) : Content;
}

internal sealed class ProductModel : IEntityTypeConfiguration<Product>
{
    public void Configure(EntityTypeBuilder<Product> product)
    {
        product.ToTable("product");
        product.Property(p => p.Id).ValueGeneratedNever();
        product.Property(p => p.AdminMembers).HasDefaultValue(0L).ValueGeneratedNever();

        // Prevents a worker from overwriting a newer version that another worker stored at the same time.
        product.Property(p => p.Version).IsConcurrencyToken();
        product.HasIndex(p => p.DeletedAt).HasDatabaseName("ix_product_deleted_at");
        product.HasIndex(p => p.ChangedAt).HasDatabaseName("ix_product_changed_at");

        // Covers the sum of the totals.
        product.HasIndex(p => new { p.DeletedAt, p.Likes }).HasDatabaseName("ix_product_likes");
    }
}
