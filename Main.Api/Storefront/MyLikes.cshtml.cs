using Main.Api.Catalogue;
using Main.Api.Likes;

namespace Main.Api.Storefront;

/// <summary>Shows the likes of the visitor, or the products that someone else has selected.</summary>
internal sealed class MyLikesModel(CatalogueReader catalogue, CataloguePager pager, Hearts hearts) : ListPage
{
    /// <summary>The URL that shows the visitor's own list to others.</summary>
    internal string SharedUrl => CatalogueQuery.From(Catalogue.Share()).GetUrl();

    /// <summary>The products of all pages, by which the script notices a change in another tab.</summary>
    internal string OwnIds => string.Join(' ', Catalogue.Ids);

    // Bind from the query string explicitly, because Razor Pages use a route value named page.
    public async Task OnGetAsync(string? sort, [FromQuery(Name = "page")] int page = 1, CancellationToken cancellationToken = default)
    {
        var query = CatalogueQuery.MyLikes(SharedList.From(Request.Query), sort, page);
        var ids = query.Shared?.Ids ?? await hearts.ListAsync(HttpContext);
        var reading = await catalogue.GetAsync(HttpContext);
        Snapshot = reading.Snapshot;
        Catalogue = await pager.ListAsync(reading, ids, query, cancellationToken);
        List<int> shown = [.. Catalogue.Items.Select(item => item.Id)];
        Liked = query.Shared is null ? [.. shown] : await hearts.FindAsync(HttpContext, shown);
        Message = LikeMessage.Take(this);
    }
}
