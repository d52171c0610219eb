using Admin.Application.Shop;
using Admin.Data.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.TextPages;

internal sealed record DeletedSummary(int Id, string Title, DateTime DeletedAt);

/// <summary>Lists, orders and restores the text pages.</summary>
[Authorize(Policy = Permissions.ChangeShop)]
internal sealed class IndexModel(AdminDbContext db, ShopStore shop, PageOperations pages, IOptions<StorefrontOptions> storefront)
    : PageModel
{
    internal IReadOnlyList<PageSummary> Pages { get; private set; } = [];

    internal IReadOnlyList<DeletedSummary> Deleted { get; private set; } = [];

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        Pages = await StoredPage.ListAsync(db, await shop.ReadAsync(cancellationToken), cancellationToken);
        Deleted = await db
            .DeletedPages.OrderByDescending(page => page.Id)
            .Select(page => new DeletedSummary(page.Id, page.Title, page.DeletedAt))
            .ToListAsync(cancellationToken);
    }

    /// <param name="to">The new position, from 0.</param>
    public async Task<IActionResult> OnPostMoveAsync(int id, int to, CancellationToken cancellationToken) =>
        await pages.MoveAsync(this.Actor, id, to, cancellationToken) is >= 0 and var from
            ? Moving.Return(this, id, up: to < from)
            : this.Missing("/TextPages/Index", T("This page no longer exists."));

    public async Task<IActionResult> OnPostRestoreAsync(int id, CancellationToken cancellationToken)
    {
        var flash = await pages.RestoreAsync(this.Actor, id, cancellationToken) switch
        {
            PageOutcome.Saved => Flash.Done(T("The page was restored.")),
            PageOutcome.Full => Flash.Warn(T("A shop can have up to {0} pages.", TextPage.MaxCount)),
            PageOutcome.SlugInUse => Flash.Warn(T("Another page has its address now. Change that address first.")),
            _ => Flash.Warn(T("Nothing was changed.")),
        };
        TempData.Add(flash);
        return RedirectToPage();
    }

    internal string? FindAddress(PageSummary page) => storefront.Value.Find(TextPage.GetPath(page.Slug));
}
