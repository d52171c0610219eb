using Admin.Application.Lists;
using Admin.Data.Lists;

namespace Admin.Api.Dashboard.Lists;

/// <summary>The saved filters of the user. It requires no permission, because the lists check their permissions.</summary>
internal sealed class IndexModel(SavedFilters saved, FilterOperations filters) : PageModel
{
    internal IReadOnlyList<SavedFilter> Filters { get; private set; } = [];

    public async Task OnGetAsync(CancellationToken cancellationToken) =>
        Filters = await saved.ListAsync(User.Id(), list: null, cancellationToken);

    public async Task<IActionResult> OnPostSaveAsync(string? list, string? name, string? filter, CancellationToken cancellationToken)
    {
        if (Site.Filtered.FirstOrDefault(known => known.Key == list) is not { } known)
            return NotFound();

        var query = ListView.Canonical(filter);
        AddMessage(await filters.SaveAsync(this.Actor, known.Key, name, query, cancellationToken));
        return LocalRedirect(Url.Content("~" + known.Url) + (Addresses.FitsHeader(query) ? query : ""));
    }

    public async Task<IActionResult> OnPostRenameAsync(int id, string? name, CancellationToken cancellationToken)
    {
        AddMessage(await filters.RenameAsync(this.Actor, id, name, cancellationToken));
        return RedirectToPage();
    }

    public async Task<IActionResult> OnPostDeleteAsync(int id, CancellationToken cancellationToken)
    {
        TempData.Add(await filters.DeleteAsync(this.Actor, id, cancellationToken) ? Flash.Done(T("The filter was deleted.")) : Gone);
        return RedirectToPage();
    }

    private static Flash Gone => Flash.Warn(T("That filter has already been deleted."));

    private void AddMessage(FilterResult result) =>
        TempData.Add(
            result.Outcome switch
            {
                null => Flash.Warn(result.Errors.All[0].Message),
                SavedFilterOutcome.Added => Flash.Done(T("The filter {0} was saved."), result.Name),
                SavedFilterOutcome.Replaced => Flash.Done(T("The filter {0} was replaced."), result.Name),
                SavedFilterOutcome.Renamed => Flash.Done(T("The filter is now {0}."), result.Name),
                SavedFilterOutcome.NameTaken => Flash.Warn(T("You have another filter {0} of this list."), result.Name),
                SavedFilterOutcome.TooMany => Flash.Warn(T("You have {0} filters. Delete one first.", SavedFilters.MaxPerUser)),
                _ => Gone,
            }
        );
}
