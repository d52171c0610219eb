using Main.Api.Catalogue;
using Main.Api.Storefront.Caching;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

[SharedResponse]
internal sealed class TextPageModel(MainDbContext db, CurrentShop shop) : PageModel
{
    internal TextPage Shown { get; private set; } = null!;

    public async Task<IActionResult> OnGetAsync([FromRoute] string slug, CancellationToken cancellationToken)
    {
        if (await shop.FindPageAsync(db, slug ?? "", cancellationToken) is not { } page)
            return NotFound();

        // Another page can take the address later, so browsers must not keep this redirect.
        if (page.Slug != slug)
            return this.RedirectWithCampaign(TextPage.GetPath(page.Slug));

        Shown = page;
        return Page();
    }
}
