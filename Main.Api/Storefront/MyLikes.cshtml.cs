using Main.Api.Catalogue;
using Main.Api.Likes;

namespace Main.Api.Storefront;

/// <summary>Shows the likes of the visitor, or those that another visitor has shared.</summary>
internal sealed class MyLikesModel(CatalogueReader catalogue, CataloguePager pager, Hearts hearts) : ListPage
{
    /// <summary>The URL that shows the visitor's own list to others; null if the page has no such list.</summary>
    internal string? SharedUrl { get; private set; }

    // Bind from the query string explicitly, because Razor Pages use a route value named page.
    public async Task OnGetAsync(
        string? products,
        string? sort,
        [FromQuery(Name = "page")] int page = 1,
        CancellationToken cancellationToken = default
    )
    {
        var query = CatalogueQuery.MyLikes(products, sort, page);
        var ids = query.Shared?.Ids ?? await hearts.ListAsync(HttpContext);
        Snapshot = await catalogue.GetAsync(HttpContext);
        Catalogue = await pager.ListAsync(Snapshot, [.. Snapshot.Find(ids)], query, cancellationToken);
        List<int> shown = [.. Catalogue.Items.Select(item => item.Id)];
        Liked = query.Shared is null ? [.. shown] : await hearts.FindAsync(HttpContext, shown);
        Message = LikeMessage.Take(this);
        if (query.Shared is null && ids.Count > 0)
            SharedUrl = (query with { Shared = new SharedList(ids), Page = 1 }).GetUrl();
    }
}
