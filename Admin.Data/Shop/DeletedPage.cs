using System.ComponentModel.DataAnnotations;
using System.ComponentModel.DataAnnotations.Schema;
using ProductPlatform.Catalogue;

namespace Admin.Data.Shop;

/// <summary>A text page that the owner can restore. It takes none of the shop's places.</summary>
[Table("deleted_pages")]
public sealed class DeletedPage
{
    /// <summary>A further deletion removes the oldest one.</summary>
    public const int MaxCount = 50;

    public int Id { get; init; }

    /// <summary>The <see cref="StoredPage.Id"/> that the page had.</summary>
    public int Place { get; init; }

    [MaxLength(TextPage.MaxSlugLength)]
    public required string Slug { get; init; }

    [MaxLength(TextPage.MaxTitleLength)]
    public required string Title { get; init; }

    [Column(TypeName = "mediumtext")]
    public required string Text { get; init; }

    public bool IsFooterOnly { get; init; }

    /// <summary>The <see cref="StoredPage.FormerSlugsText"/>.</summary>
    [Column(TypeName = "text")]
    public string? FormerSlugs { get; init; }

    public DateTime DeletedAt { get; init; }

    internal static DeletedPage From(StoredPage page, DateTime now) =>
        new()
        {
            Place = page.Id,
            Slug = page.Slug!,
            Title = page.Title!,
            Text = page.Text!,
            IsFooterOnly = page.IsFooterOnly,
            FormerSlugs = page.FormerSlugsText,
            DeletedAt = now,
        };

    internal void RestoreTo(StoredPage page)
    {
        page.Content = new TextPage(Slug, Title, Text) { IsFooterOnly = IsFooterOnly };
        page.FormerSlugs = FormerSlugs?.Split(' ') ?? [];
    }
}
