using Main.Api.Catalogue;
using Main.Api.Likes;
using Main.Api.Storefront.Caching;
using ProductPlatform.Search;

namespace Main.Api.Storefront;

[SharedList]
internal sealed class IndexModel(
    CatalogueReader catalogue,
    CataloguePager pager,
    Hearts hearts,
    RenamedCategories renamed,
    CurrentShop shop,
    RequestVersion version
) : ListPage
{
    /// <summary>Null if there is nothing to narrow.</summary>
    internal FilterForm? Form { get; private set; }

    /// <summary>The category that limits a search. The heading names only the words.</summary>
    internal string? SearchedCategory => Catalogue.Query is { Search.Length: > 0 } query ? query.Category : null;

    /// <summary>Whether a category or a filter limits the list.</summary>
    internal bool IsNarrowed => Catalogue.Query is not { Category: null, Filter.IsEmpty: true };

    internal bool IsFound => Catalogue.Items.Count > Catalogue.Similar;

    /// <summary>The search that Insights counts. If a part of the shop has no match, the shop may still have one.</summary>
    internal string ReportedSearch => Catalogue.Query.Page == 1 && (IsFound || !IsNarrowed) ? Catalogue.Query.Search : "";

    // Bind from the query string explicitly, because Razor Pages use a route value named page.
    public async Task<IActionResult> OnGetAsync(
        string? q,
        string? category,
        string? sort,
        string? expand,
        [FromQuery(Name = "page")] int page = 1,
        CancellationToken cancellationToken = default
    )
    {
        if (q?.Length > SearchText.MaxLength || category?.Length > SearchText.MaxLength)
            return StatusCode(StatusCodes.Status414UriTooLong);

        var state = await catalogue.GetWithIndexesAsync(HttpContext);
        var filter = ProductFilter.Parse(Request.Query, Currencies.GetDecimals((await shop.GetAsync(version)).Identity.Currency));
        Snapshot = state.Snapshot;
        if (await renamed.FindNewNameAsync(Snapshot.Categories, category) is { } newName)
            return this.RedirectWithCampaign(CatalogueQuery.From(q, newName, sort, page, filter).GetUrl());

        Catalogue = await pager.FindAsync(state, CatalogueQuery.From(q, category, sort, page, filter), cancellationToken);
        Form = FilterForm.Create(Catalogue, Snapshot, expand);
        Liked = await hearts.FindAsync(HttpContext, Catalogue.Items.Select(item => item.Id));
        Message = LikeMessage.Take(this);
        return Page();
    }
}
