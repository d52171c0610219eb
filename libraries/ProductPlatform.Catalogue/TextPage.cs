using System.ComponentModel.DataAnnotations;
using System.ComponentModel.DataAnnotations.Schema;

namespace ProductPlatform.Catalogue;

/// <summary>A page of the shop with the owner's text, such as the legal notice. Lengths are in UTF-16 code units.</summary>
/// <param name="Slug">The last part of the address <c>/pages/{slug}</c>.</param>
/// <param name="Text">Markdown.</param>
public sealed record TextPage(string Slug, string Title, string Text)
{
    public const int MaxCount = 5;
    public const int MaxSlugLength = 60;
    public const int MaxTitleLength = 60;
    public const int MaxTextLength = 100_000;

    public static string GetPath(string slug) => $"/pages/{slug}";

    public static bool IsSlug(string text) =>
        text.Length is > 0 and <= MaxSlugLength
        && text.All(letter => char.IsAsciiLetterLower(letter) || char.IsAsciiDigit(letter) || letter == '-');
}

/// <summary>
/// One of the places for a page, in both databases. A deletion empties the row and keeps its version, so that a late event can't bring
/// the page back.
/// </summary>
[Table("text_pages")]
public sealed class StoredPage
{
    /// <summary>From 1 to <see cref="TextPage.MaxCount"/>. The footer has this order.</summary>
    [DatabaseGenerated(DatabaseGeneratedOption.None)]
    public int Id { get; init; }

    public long Version { get; set; }

    [MaxLength(TextPage.MaxSlugLength)]
    public string? Slug { get; private set; }

    [MaxLength(TextPage.MaxTitleLength)]
    public string? Title { get; private set; }

    [Column(TypeName = "mediumtext")]
    public string? Text { get; private set; }

    /// <summary>Null if the place is free.</summary>
    [NotMapped]
    public TextPage? Content
    {
        get => Slug is null ? null : new TextPage(Slug, Title!, Text!);
        set
        {
            Slug = value?.Slug;
            Title = value?.Title;
            Text = value?.Text;
        }
    }

    /// <summary>Returns the tracked rows of all places, and adds missing ones. The caller holds the lock of <see cref="StoredShop"/>.</summary>
    public static async Task<List<StoredPage>> ReadAllAsync(DbContext db, CancellationToken cancellationToken)
    {
        var stored = await db.Set<StoredPage>().ToDictionaryAsync(page => page.Id, cancellationToken);
        return
        [
            .. Enumerable
                .Range(1, TextPage.MaxCount)
                .Select(id => stored.GetValueOrDefault(id) ?? db.Add(new StoredPage { Id = id }).Entity),
        ];
    }

    /// <summary>Returns the pages without their texts, in the order of the footer.</summary>
    public static async Task<List<PageSummary>> ListAsync(DbContext db, CancellationToken cancellationToken)
    {
        var pages = await db.Set<StoredPage>()
            .Where(page => page.Slug != null)
            .OrderByDescending(page => page.Version)
            .Select(page => new PageSummary(page.Id, page.Slug!, page.Title!))
            .ToListAsync(cancellationToken);
        // While events are in transit, two pages of Main can have the same slug. The newer one has taken it over.
        return [.. pages.DistinctBy(page => page.Slug).OrderBy(page => page.Id)];
    }
}

public sealed record PageSummary(int Id, string Slug, string Title);
