using Admin.Data.Lists;
using Admin.Importing.Fields;

namespace Admin.Api.Dashboard.Lists;

/// <summary>The saved filters of the user. It requires no permission, because the lists check their permissions.</summary>
internal sealed class IndexModel(SavedFilters saved) : PageModel
{
    internal IReadOnlyList<SavedFilter> Filters { get; private set; } = [];

    public async Task OnGetAsync(CancellationToken cancellationToken) =>
        Filters = await saved.ListAsync(User.Id(), list: null, cancellationToken);

    public async Task<IActionResult> OnPostSaveAsync(string? list, string? name, string? filter, CancellationToken cancellationToken)
    {
        if (Site.Filtered.FirstOrDefault(known => known.Key == list) is not { } known)
            return NotFound();

        var query = ListView.Canonical(filter);
        var fault =
            query.Length == 0 ? T("Search or sort first, then save what is shown.")
            : query.Length > SavedFilter.QueryLength ? T("This filter is too long to be saved.")
            : null;
        if (fault is not null)
            TempData.Add(Flash.Warn(fault));
        else if (ParseName(name) is { } good)
            AddMessage(await saved.SaveAsync(User.Id(), known.Key, good, query, cancellationToken), good);
        return LocalRedirect(Url.Content("~" + known.Url) + (Addresses.FitsHeader(query) ? query : ""));
    }

    public async Task<IActionResult> OnPostRenameAsync(int id, string? name, CancellationToken cancellationToken)
    {
        if (ParseName(name) is { } good)
            AddMessage(await saved.RenameAsync(User.Id(), id, good, cancellationToken), good);
        return RedirectToPage();
    }

    public async Task<IActionResult> OnPostDeleteAsync(int id, CancellationToken cancellationToken)
    {
        TempData.Add(await saved.DeleteAsync(User.Id(), id, cancellationToken) ? Flash.Done(T("The filter was deleted.")) : Gone);
        return RedirectToPage();
    }

    private static Flash Gone => Flash.Warn(T("That filter has already been deleted."));

    /// <summary>Returns the trimmed name. If it's invalid, adds a message and returns null.</summary>
    private string? ParseName(string? name)
    {
        var trimmed = ModelState.CheckText("name", T("Name"), name, SavedFilter.NameLength);
        if (ModelState["name"] is not { Errors: [var error, ..] })
            return trimmed;

        TempData.Add(Flash.Warn(error.ErrorMessage));
        return null;
    }

    private void AddMessage(SavedFilterOutcome outcome, string name) =>
        TempData.Add(
            outcome switch
            {
                SavedFilterOutcome.Added => Flash.Done(T("The filter {0} was saved."), name),
                SavedFilterOutcome.Replaced => Flash.Done(T("The filter {0} was replaced."), name),
                SavedFilterOutcome.Renamed => Flash.Done(T("The filter is now {0}."), name),
                SavedFilterOutcome.NameTaken => Flash.Warn(T("You have another filter {0} of this list."), name),
                SavedFilterOutcome.TooMany => Flash.Warn(T("You have {0} filters. Delete one first.", SavedFilters.MaxPerUser)),
                _ => Gone,
            }
        );
}
