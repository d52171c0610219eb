using ProductPlatform.Catalogue;

namespace Admin.Data.Shop;

/// <summary>The content of a text page before it was overwritten.</summary>
public sealed class EarlierPage
{
    /// <summary>For each page. A further change removes the oldest one.</summary>
    public const int MaxCount = 20;

    public int Id { get; init; }

    /// <summary>The <see cref="StoredPage.Id"/> of the page; null while it is deleted, because another page can take its place.</summary>
    public int? PageId { get; init; }

    public int? DeletedPageId { get; init; }

    /// <summary>The <see cref="StoredPage.Version"/> that had this content.</summary>
    public long Version { get; init; }

    public required string Slug { get; init; }
    public required string Title { get; init; }
    public required string Text { get; init; }
    public bool IsFooterOnly { get; init; }
    public DateTime ReplacedAt { get; init; }

    public TextPage ToContent() => new(Slug, Title, Text) { IsFooterOnly = IsFooterOnly };

    internal static EarlierPage From(StoredPage page, DateTime now) =>
        new()
        {
            PageId = page.Id,
            Version = page.Version,
            Slug = page.Slug!,
            Title = page.Title!,
            Text = page.Text!,
            IsFooterOnly = page.IsFooterOnly,
            ReplacedAt = now,
        };
}

internal sealed class EarlierPageModel : IEntityTypeConfiguration<EarlierPage>
{
    public void Configure(EntityTypeBuilder<EarlierPage> page)
    {
        page.ToTable("earlier_pages");
        page.Property(row => row.Slug).HasMaxLength(TextPage.MaxSlugLength);
        page.Property(row => row.Title).HasMaxLength(TextPage.MaxTitleLength);
        page.Property(row => row.Text).HasColumnType("mediumtext");
        page.HasIndex(row => row.PageId).HasDatabaseName("ix_earlier_pages_page_id");
        page.HasIndex(row => row.DeletedPageId).HasDatabaseName("ix_earlier_pages_deleted_page_id");
        page.HasOne<DeletedPage>()
            .WithMany()
            .HasForeignKey(row => row.DeletedPageId)
            .HasConstraintName("fk_earlier_pages_deleted_page_id")
            .OnDelete(DeleteBehavior.Cascade);
    }
}
