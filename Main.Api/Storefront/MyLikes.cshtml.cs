using Main.Api.Catalogue;
using Main.Api.Likes;

namespace Main.Api.Storefront;

internal sealed class MyLikesModel(MainDbContext db, CurrentSummary summary, Hearts hearts) : ListPage
{
    // Bind from the query string explicitly, because Razor Pages use a route value named page.
    public async Task OnGetAsync([FromQuery(Name = "page")] int page = 1, CancellationToken cancellationToken = default)
    {
        Summary = await summary.GetAsync();
        Catalogue = await CataloguePage.ReadAsync(db, await hearts.ListAsync(HttpContext), CatalogueQuery.MyLikes(page), cancellationToken);
        Liked = [.. Catalogue.Items.Select(item => item.Id)];
        Message = LikeMessage.Take(this);
    }
}
