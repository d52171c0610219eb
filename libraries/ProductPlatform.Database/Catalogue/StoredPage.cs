using System.ComponentModel.DataAnnotations;
using System.ComponentModel.DataAnnotations.Schema;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Database.Catalogue;

/// <summary>
/// One of the places for a page, in both databases. A deletion empties the row and keeps its version, so that a late event can't bring
/// the page back.
/// </summary>
[Table("text_pages")]
public sealed class StoredPage
{
    /// <summary>From 1 to <see cref="TextPage.MaxCount"/>.</summary>
    [DatabaseGenerated(DatabaseGeneratedOption.None)]
    public int Id { get; init; }

    public long Version { get; set; }

    [MaxLength(TextPage.MaxSlugLength)]
    public string? Slug { get; private set; }

    [MaxLength(TextPage.MaxTitleLength)]
    public string? Title { get; private set; }

    [Column(TypeName = "mediumtext")]
    public string? Text { get; private set; }

    public bool IsFooterOnly { get; private set; }

    /// <summary>The <see cref="FormerSlugs"/>, separated by spaces.</summary>
    [Column("former_slugs")]
    [MaxLength(TextPage.MaxFormerSlugs * (TextPage.MaxSlugLength + 1))]
    public string? FormerSlugsText { get; private set; }

    /// <summary>The earlier addresses of the page, which lead to the current one. The latest is the last.</summary>
    [NotMapped]
    public IReadOnlyList<string> FormerSlugs
    {
        get => SplitSlugs(FormerSlugsText);
        set => FormerSlugsText = value.Count == 0 ? null : string.Join(' ', value);
    }

    /// <summary>Null if the place is free.</summary>
    [NotMapped]
    public TextPage? Content
    {
        get => Slug is null ? null : new TextPage(Slug, Title!, Text!) { IsFooterOnly = IsFooterOnly };
        set
        {
            Slug = value?.Slug;
            Title = value?.Title;
            Text = value?.Text;
            IsFooterOnly = value is { IsFooterOnly: true };
        }
    }

    /// <summary>Sets the content, and remembers a slug that it replaces. A deleted page leaves no addresses to the next one.</summary>
    public void Change(TextPage? content)
    {
        FormerSlugs =
            Slug is null || content is null
                ? []
                : [.. FormerSlugs.Append(Slug).Where(slug => slug != content.Slug).TakeLast(TextPage.MaxFormerSlugs)];
        Content = content;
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

    /// <summary>Returns the pages without their texts, in the owner's order.</summary>
    public static async Task<List<PageSummary>> ListAsync(DbContext db, ShopIdentity shop, CancellationToken cancellationToken)
    {
        var pages = await db.Set<StoredPage>()
            .Where(page => page.Slug != null)
            .OrderByDescending(page => page.Version)
            .Select(page => new PageSummary(page.Id, page.Slug!, page.Title!)
            {
                FormerSlugs = SplitSlugs(page.FormerSlugsText),
                IsFooterOnly = page.IsFooterOnly,
            })
            .ToListAsync(cancellationToken);
        // While events are in transit, two pages of Main can have the same slug. The newer one has taken it over.
        return OwnOrder.Apply(pages.DistinctBy(page => page.Slug).OrderBy(page => page.Id), shop.PageOrder, page => page.Id);
    }

    private static string[] SplitSlugs(string? text) => text?.Split(' ') ?? [];
}
