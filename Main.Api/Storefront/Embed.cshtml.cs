using Main.Api.Catalogue;
using Main.Api.Storefront.Caching;
using ProductPlatform.Search;

namespace Main.Api.Storefront;

/// <summary>A row of products for a frame on another site. It has no form, no script and no cookie.</summary>
[SharedResponse("category", "limit", IgnoresVisitor = true)]
internal sealed class EmbedModel(CatalogueReader catalogue, CataloguePager pager) : PageModel
{
    private const int DefaultLimit = 4;

    internal IReadOnlyList<Item> Items { get; private set; } = [];

    public async Task<IActionResult> OnGetAsync(string? category, int? limit, CancellationToken cancellationToken)
    {
        if (category?.Length > SearchText.MaxLength)
            return StatusCode(StatusCodes.Status414UriTooLong);

        var reading = await catalogue.GetAsync(HttpContext);
        var name = reading.FindNewName(category) ?? category;
        var page = await pager.FindAsync(reading, CatalogueQuery.From(search: null, name, sort: null, page: 1), cancellationToken);
        Items = [.. page.Items.Take(Math.Max(1, limit ?? DefaultLimit))];
        PageHeaders.AllowFrames(Response);
        return Page();
    }
}
