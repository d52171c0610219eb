using Admin.Application.Shop;
using Admin.Data.Shop;

namespace Admin.Api.Dashboard.TextPages;

/// <summary>Undoes the last change of a text page.</summary>
[Authorize(Policy = Permissions.ChangeShop)]
internal sealed class RevertModel(PageOperations pages) : PageModel
{
    private const string List = "/TextPages/Index";

    public RedirectToPageResult OnGet() => RedirectToPage(List);

    /// <param name="earlier">The version to bring back.</param>
    /// <param name="version">The version that the change has written.</param>
    public async Task<IActionResult> OnPostAsync(int id, long earlier, long version, CancellationToken cancellationToken)
    {
        if (await pages.RevertAsync(this.Actor, id, earlier, version, cancellationToken) is not { } outcome)
            return this.Missing(List, T("This version of the page is no longer kept."));

        if (outcome == PageOutcome.Saved)
        {
            TempData.Add(Flash.Done(T("Undone. The page has its previous text again.")));
            return RedirectToPage(List);
        }

        TempData.Add(
            Flash.Warn(
                outcome == PageOutcome.SlugInUse
                    ? T("Another page has its address now. Change that address first.")
                    : T("The page was changed again meanwhile, so nothing was undone.")
            )
        );
        return RedirectToPage("/TextPages/Edit", new { id, earlier });
    }
}
