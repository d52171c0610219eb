using Main.Api.Catalogue;
using Main.Api.Storefront.Caching;
using ProductPlatform.Search;

namespace Main.Api.Storefront;

/// <summary>All pages of a list in one, so that it prints as one job.</summary>
[SharedList]
internal sealed class PriceListModel(CatalogueReader catalogue, CataloguePager pager) : ListPage
{
    /// <summary>The search, the first day, the category and the filter; null for the whole shop and for a shared list.</summary>
    internal string? Selection => FilterChoice.Describe(Catalogue.Query, Choices) is { Length: > 0 } text ? text : null;

    // Bind from the query string explicitly, because Razor Pages use a route value named page.
    public async Task<IActionResult> OnGetAsync(
        string? q,
        string? category,
        string? sort,
        string? since,
        [FromQuery(Name = "page")] int page = 1,
        CancellationToken cancellationToken = default
    )
    {
        if (q?.Length > SearchText.MaxLength || category?.Length > SearchText.MaxLength)
            return StatusCode(StatusCodes.Status414UriTooLong);

        var reading = await catalogue.GetAsync(HttpContext);
        Snapshot = reading.Snapshot;
        if (SharedList.From(Request.Query) is { } shared)
        {
            var selected = CatalogueQuery.MyLikes(shared, sort, page) with { IsPriceList = true };
            Catalogue = await pager.ListAsync(reading, shared.Ids, selected, cancellationToken);
            return Page();
        }

        var query = CatalogueQuery.From(q, category, sort, page, ProductFilter.Parse(Request.Query));
        Catalogue = await pager.FindAsync(reading, query with { Since = Arrivals.Parse(since), IsPriceList = true }, cancellationToken);
        return Page();
    }
}
