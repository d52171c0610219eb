using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Main.Data.Likes;

/// <summary>A like of either a user or a visitor. Each of them can like a product once.</summary>
public sealed class ProductUser
{
    public long Id { get; private set; }

    /// <summary>The user's ID in Admin, for a like through the API.</summary>
    public int? UserId { get; init; }

    /// <summary>A hash of the visitor's cookie, or of the reference with which another site names its user.</summary>
    public Guid? VisitorId { get; init; }

    /// <summary>The product's ID in Admin.</summary>
    public int ProductId { get; init; }

    /// <summary>The ID of the event for Admin, which <c>reconcile</c> compares; null for imported and sample likes, which have none.</summary>
    public Guid? MessageId { get; init; }
}

internal sealed class ProductUserModel : IEntityTypeConfiguration<ProductUser>
{
    public void Configure(EntityTypeBuilder<ProductUser> like)
    {
        like.ToTable("product_user");
        like.HasIndex(l => new { l.UserId, l.ProductId }).IsUnique().HasDatabaseName("ux_product_user_user_product");
        like.HasIndex(l => new { l.VisitorId, l.ProductId }).IsUnique().HasDatabaseName("ux_product_user_visitor_product");
        like.HasIndex(l => l.ProductId).HasDatabaseName("ix_product_user_product");
    }
}
