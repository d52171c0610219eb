using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.TextPages;

[Authorize(Policy = Permissions.ChangeShop)]
internal sealed class IndexModel(AdminDbContext db, IOptions<StorefrontOptions> storefront) : PageModel
{
    internal IReadOnlyList<PageSummary> Pages { get; private set; } = [];

    public async Task OnGetAsync(CancellationToken cancellationToken) => Pages = await StoredPage.ListAsync(db, cancellationToken);

    internal string? FindAddress(PageSummary page) => storefront.Value.Find(TextPage.GetPath(page.Slug));
}
