using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

internal sealed class ProductModel
    : IEntityTypeConfiguration<Product>,
        IEntityTypeConfiguration<ProductRevision>,
        IEntityTypeConfiguration<FeedState>,
        IEntityTypeConfiguration<ProductHandle>,
        IEntityTypeConfiguration<CurrentImport>
{
    public void Configure(EntityTypeBuilder<Product> product)
    {
        product.ToTable("product");
        product.HasIndex(p => p.HiddenAt).HasDatabaseName("ix_product_hidden_at");

        product.Property(p => p.SkuKey).HasMaxLength(SkuKeys.Length).UseCollation("ascii_bin").HasCharSet("ascii");
        product.HasIndex(p => p.SkuKey).IsUnique().HasDatabaseName(Skus.Index);

        // The columns by which the dashboard filters and sorts.
        product.HasIndex(p => p.Category).HasDatabaseName("ix_product_category");
        product.HasIndex(p => p.Price).HasDatabaseName("ix_product_price");
        product.HasIndex(p => p.Featured).HasDatabaseName("ix_product_featured");
        product.HasIndex(p => p.Title).HasDatabaseName("ix_product_title");
        product.HasIndex(p => p.Likes).HasDatabaseName("ix_product_likes");
        product.HasIndex(p => p.UpdatedAt).HasDatabaseName("ix_product_updated_at");
        product
            .HasIndex(p => new
            {
                p.SoldOut,
                p.Reserved,
                p.SoldAt,
            })
            .HasDatabaseName("ix_product_deals");
    }

    public void Configure(EntityTypeBuilder<ProductRevision> revision)
    {
        revision.ToTable("product_history");
        revision.Property(r => r.Kind).HasConversion<string>().HasMaxLength(20);
        revision.Property(r => r.Hidden).HasDefaultValue(false);
        revision.Property(r => r.Likes).HasDefaultValue(0UL);
        revision.Property(r => r.InitialLikes).HasDefaultValue(0UL);
        revision.Property(r => r.Actor).HasMaxLength(150);
        revision.HasIndex(r => new { r.ProductId, r.Version }).IsUnique().HasDatabaseName("ux_product_history_product_version");
        revision.HasIndex(r => r.Kind).HasDatabaseName("ix_product_history_kind");
        revision.HasIndex(r => r.ChangedAt).HasDatabaseName("ix_product_history_changed_at");
        revision.HasIndex(r => r.FeedPosition).HasDatabaseName("ix_product_history_feed_position");
    }

    public void Configure(EntityTypeBuilder<FeedState> state)
    {
        state.ToTable("product_feed");
        state.Property(s => s.Id).ValueGeneratedNever();
    }

    public void Configure(EntityTypeBuilder<ProductHandle> handle)
    {
        handle.ToTable("product_handles");
        handle.HasKey(h => h.ProductId);
        handle.Property(h => h.ProductId).ValueGeneratedNever();
        handle.Property(h => h.HandleKey).HasMaxLength(SkuKeys.Length).UseCollation("ascii_bin").HasCharSet("ascii");
        handle.HasIndex(h => h.HandleKey).IsUnique().HasDatabaseName("ux_product_handles_handle_key");
    }

    public void Configure(EntityTypeBuilder<CurrentImport> import)
    {
        import.ToTable("current_import");
        import.Property(i => i.Id).ValueGeneratedNever();
    }
}
