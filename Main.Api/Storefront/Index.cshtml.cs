using Main.Api.Catalogue;
using Main.Api.Likes;
using Main.Api.Storefront.Caching;
using ProductPlatform.Search;

namespace Main.Api.Storefront;

[SharedList]
internal sealed class IndexModel(CatalogueReader catalogue, CataloguePager pager, Hearts hearts, TimeProvider time) : ListPage
{
    /// <summary>Null if there is nothing to narrow.</summary>
    internal FilterForm? Form { get; private set; }

    /// <summary>The first day of the menu's entry "New"; null if the menu has none.</summary>
    internal DateOnly? NewSince { get; private set; }

    internal bool HasInvalidDay { get; private set; }

    /// <summary>The category that limits a search or the new products. The heading doesn't name it then.</summary>
    internal string? ChosenCategory => Catalogue.Query is { Search.Length: > 0 } or { Since: not null } ? Catalogue.Query.Category : null;

    /// <summary>The day that limits a search.</summary>
    internal DateOnly? ChosenDay => Catalogue.Query is { Search.Length: > 0 } query ? query.Since : null;

    /// <summary>Whether this is the list of new products, which visitors can ask about.</summary>
    internal bool IsArrivals => Catalogue.Query is { Search.Length: 0, Since: not null };

    /// <summary>Whether a category, a day or a filter limits the list.</summary>
    internal bool IsNarrowed => Catalogue.Query is not { Category: null, Since: null, Filter.IsEmpty: true };

    internal bool IsFound => Catalogue.Items.Count > Catalogue.Similar;

    /// <summary>The search that Insights counts. If a part of the shop has no match, the shop may still have one.</summary>
    internal string ReportedSearch => Catalogue.Query.Page == 1 && (IsFound || !IsNarrowed) ? Catalogue.Query.Search : "";

    // Bind from the query string explicitly, because Razor Pages use a route value named page.
    public async Task<IActionResult> OnGetAsync(
        string? q,
        string? category,
        string? sort,
        string? expand,
        string? since,
        [FromQuery(Name = "page")] int page = 1,
        CancellationToken cancellationToken = default
    )
    {
        if (q?.Length > SearchText.MaxLength || category?.Length > SearchText.MaxLength)
            return StatusCode(StatusCodes.Status414UriTooLong);

        var reading = await catalogue.GetAsync(HttpContext);
        var identity = reading.Identity;
        var filter = ProductFilter.Parse(Request.Query, Currencies.GetDecimals(identity.Currency));
        var query = CatalogueQuery.From(q, category, sort, page, filter) with { Since = Arrivals.Parse(since) };
        Snapshot = reading.Snapshot;
        if (reading.FindNewName(category) is { } newName)
            return this.RedirectWithCampaign((query with { Category = newName }).GetUrl());

        Catalogue = await pager.FindAsync(reading, query, cancellationToken);
        NewSince = query.Since ?? Arrivals.FindRecent(Snapshot, identity, time);
        HasInvalidDay = since is not null && query.Since is null;
        Form = FilterForm.Create(Catalogue, Snapshot, expand);
        Liked = await hearts.FindAsync(HttpContext, Catalogue.Items.Select(item => item.Id));
        Message = LikeMessage.Take(this);
        return Page();
    }
}
