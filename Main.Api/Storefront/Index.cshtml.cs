using Main.Api.Catalogue;
using Main.Api.Likes;
using Main.Api.Storefront.Caching;
using ProductPlatform.Search;

namespace Main.Api.Storefront;

[SharedList]
internal sealed class IndexModel(CatalogueReader catalogue, CataloguePager pager, Hearts hearts, RenamedCategories renamed) : ListPage
{
    // Bind from the query string explicitly, because Razor Pages use a route value named page.
    public async Task<IActionResult> OnGetAsync(
        string? q,
        string? category,
        string? sort,
        [FromQuery(Name = "page")] int page = 1,
        CancellationToken cancellationToken = default
    )
    {
        if (q?.Length > SearchText.MaxLength || category?.Length > SearchText.MaxLength)
            return StatusCode(StatusCodes.Status414UriTooLong);

        var state = await catalogue.GetWithIndexesAsync(HttpContext);
        Snapshot = state.Snapshot;
        if (await renamed.FindNewNameAsync(Snapshot.Categories, category) is { } newName)
            return this.RedirectWithCampaign(CatalogueQuery.From(q, newName, sort, page).GetUrl());

        Catalogue = await pager.FindAsync(state, CatalogueQuery.From(q, category, sort, page), cancellationToken);
        Liked = await hearts.FindAsync(HttpContext, Catalogue.Items.Select(item => item.Id));
        Message = LikeMessage.Take(this);
        return Page();
    }
}
