using Main.Api.Catalogue;
using Main.Api.Storefront.Caching;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

/// <summary>Lists all categories. The list of products has room only for a few.</summary>
[SharedResponse("q", "sort", "page", TakesFilter = true)]
internal sealed class CategoriesModel(CatalogueReader catalogue) : PageModel
{
    private const int PageSize = 120;

    internal IReadOnlyList<Category> Categories { get; private set; } = [];

    internal int Number { get; private set; }

    internal int Pages { get; private set; }

    /// <summary>The search, the filter and the order of the visitor's list. The links keep them.</summary>
    internal CatalogueQuery Query { get; private set; } = CatalogueQuery.All;

    /// <summary>Whether the links lead to only a part of each category, so that its number of products doesn't apply.</summary>
    internal bool IsNarrowed => Query.Search.Length > 0 || !Query.Filter.IsEmpty;

    internal static string GetUrl(CatalogueQuery list, int page) =>
        $"/categories{(list with { Category = null, Page = page }).GetArguments()}";

    // Bind from the query string explicitly, because Razor Pages use a route value named page.
    public async Task OnGetAsync(string? q, string? sort, [FromQuery(Name = "page")] int page = 1)
    {
        Query = CatalogueQuery.From(q, category: null, sort, page: 1, ProductFilter.Parse(Request.Query));
        var reading = await catalogue.GetAsync(HttpContext);
        var all = reading.Snapshot.Categories.Arrange(reading.Identity);
        Pages = Math.Max(1, (all.Count + PageSize - 1) / PageSize);
        Number = Math.Clamp(page, 1, Pages);
        Categories = [.. all.Skip((Number - 1) * PageSize).Take(PageSize)];
    }
}
