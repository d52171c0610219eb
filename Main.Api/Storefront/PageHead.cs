using Main.Api.Catalogue;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

/// <summary>What browsers, search engines and link previews learn about a page. The shop's identity supplies missing values.</summary>
/// <param name="Title">Null for the home page.</param>
/// <param name="Address">The canonical URL; null for pages that search engines must not index.</param>
internal sealed record PageHead(string? Title, string? Address = null, string? Picture = null)
{
    internal const string Key = "Head";

    /// <summary>Search engines show about this many characters.</summary>
    private const int MaxSummaryLength = 160;

    internal string? Description { get; init; }

    /// <summary>The URL in link previews; null for a personal page or an error page.</summary>
    internal string? SharedAddress { get; init; } = Address;

    internal static PageHead From(Item item, ShopIdentity shop) =>
        new(item.Content.Title, item.Address, FindPreview([item]))
        {
            Description = Summarize(DescriptionText.ToPlain(item.Details.Description) ?? T("{0} at {1}.", item.Content.Title, shop.Name)),
        };

    internal static PageHead From(CataloguePage list, List<FilterChoice> choices, ShopIdentity shop)
    {
        // All orders have the same products, so search engines need only one.
        var query = list.Query with { Sort = CatalogueQuery.DefaultSort };
        if (query.Search.Length > 0 || !query.Filter.IsEmpty || query.Since is not null)
            return new PageHead(FilterChoice.Describe(query, choices), Picture: FindPreview(list.Items)) { SharedAddress = query.GetUrl() };

        var page = query.Page > 1 ? T("Page {0}", query.Page) : null;
        if (query.Category is not { } category)
            return new PageHead(page, query.GetUrl(), FindPreview(shop.OpeningPicture));

        return new PageHead(
            page is null ? category : $"{category} · {page}",
            list.Total > 0 ? query.GetUrl() : null,
            FindPreview(list.Items)
        )
        {
            Description = T("{0} at {1}.", category, shop.Name),
        };
    }

    internal static PageHead FromSharedList(string title, CataloguePage list) =>
        new(title, Picture: FindPreview(list.Items))
        {
            SharedAddress = list.Query.GetUrl(),
            Description = list.Items.Count == 0 ? null : Summarize(string.Join(" · ", list.Items.Select(item => item.Content.Title))),
        };

    private static string? FindPreview(ShopPicture? picture) => picture is null ? null : new Photo(picture.GetPath()).Preview;

    private static string? FindPreview(IEnumerable<Item> items) =>
        items
            .SelectMany(item => item.Pictures)
            .Select(picture => new Photo(picture).Preview)
            .FirstOrDefault(preview => preview is not null);

    /// <summary>Returns the beginning of a text in one line. It ends after a word if the text has spaces.</summary>
    private static string Summarize(string text)
    {
        var line = string.Join(' ', text.Split(default(char[]), StringSplitOptions.RemoveEmptyEntries));
        var end = 0;
        for (var characters = 1; characters < MaxSummaryLength; characters++)
            end += StringInfo.GetNextTextElementLength(line, end);
        if (end + StringInfo.GetNextTextElementLength(line, end) == line.Length)
            return line;

        var start = line[..end];
        var lastSpace = start.LastIndexOf(' ');
        return (lastSpace > start.Length / 2 ? start[..lastSpace] : start) + "…";
    }
}
