using Main.Api.Catalogue;
using Main.Api.Storefront.Caching;
using Microsoft.AspNetCore.Html;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

[SharedResponse]
internal sealed class TextPageModel(MainDbContext db, CatalogueReader catalogue, RenderedPages rendered) : PageModel
{
    private int _id;

    internal TextPage Shown { get; private set; } = null!;

    public async Task<IActionResult> OnGetAsync([FromRoute] string slug, CancellationToken cancellationToken)
    {
        var shop = (await catalogue.GetAsync(HttpContext)).Shop;
        if (await shop.FindPageAsync(db, slug ?? "", cancellationToken) is not { Content: { } page } stored)
            return NotFound();

        // Another page can take the address later, so browsers must not keep this redirect.
        if (page.Slug != slug)
            return this.RedirectWithCampaign(TextPage.GetPath(page.Slug));

        _id = stored.Id;
        Shown = page;
        return Page();
    }

    internal HtmlString Render(ShopIdentity identity) => rendered.Get(_id, Shown.Text, identity.Country);
}
