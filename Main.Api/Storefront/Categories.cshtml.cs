using Main.Api.Catalogue;
using Main.Api.Storefront.Caching;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

/// <summary>Lists all categories. The list of products has room only for a few.</summary>
[SharedResponse("page")]
internal sealed class CategoriesModel(CatalogueReader catalogue, CurrentShop shop, RequestVersion version) : PageModel
{
    private const int PageSize = 120;

    internal IReadOnlyList<Category> Categories { get; private set; } = [];

    internal int Number { get; private set; }

    internal int Pages { get; private set; }

    internal static string GetUrl(int page) => page == 1 ? "/categories" : $"/categories?page={page}";

    // Bind from the query string explicitly, because Razor Pages use a route value named page.
    public async Task OnGetAsync([FromQuery(Name = "page")] int page = 1)
    {
        var snapshot = await catalogue.GetAsync(HttpContext);
        var all = snapshot.Categories.Arrange((await shop.GetAsync(version)).Identity);
        Pages = Math.Max(1, (all.Count + PageSize - 1) / PageSize);
        Number = Math.Clamp(page, 1, Pages);
        Categories = [.. all.Skip((Number - 1) * PageSize).Take(PageSize)];
    }
}
