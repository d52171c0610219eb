using Admin.Data.Lists;

namespace Admin.Application.Lists;

/// <param name="Name">The name as it is stored.</param>
/// <param name="Outcome">Null if the input has errors.</param>
public sealed record FilterResult(string Name, InputErrors Errors, SavedFilterOutcome? Outcome);

/// <summary>Changes the saved filters of the actor. That needs no permission, because each list checks its own.</summary>
public sealed class FilterOperations(SavedFilters filters)
{
    public Task<FilterResult> SaveAsync(Actor actor, string list, string? name, string query, CancellationToken cancellationToken)
    {
        InputErrors errors = new();
        if (query.Length == 0)
            errors.Add("filter", T("Search or sort first, then save what is shown."));
        else if (query.Length > SavedFilter.QueryLength)
            errors.Add("filter", T("This filter is too long to be saved."));
        return SaveIfValidAsync(name, errors, valid => filters.SaveAsync(actor.Id, list, valid, query, cancellationToken));
    }

    public Task<FilterResult> RenameAsync(Actor actor, int id, string? name, CancellationToken cancellationToken) =>
        SaveIfValidAsync(name, new InputErrors(), valid => filters.RenameAsync(actor.Id, id, valid, cancellationToken));

    /// <summary>Returns false if the actor has no such filter.</summary>
    public Task<bool> DeleteAsync(Actor actor, int id, CancellationToken cancellationToken) =>
        filters.DeleteAsync(actor.Id, id, cancellationToken);

    private static async Task<FilterResult> SaveIfValidAsync(string? typed, InputErrors errors, Func<string, Task<SavedFilterOutcome>> save)
    {
        var name = errors.CheckText("name", T("Name"), typed, SavedFilter.NameLength) ?? "";
        return new FilterResult(name, errors, errors.IsEmpty ? await save(name) : null);
    }
}
