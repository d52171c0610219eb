using Admin.Importing.Fields;
using Microsoft.AspNetCore.Mvc.ModelBinding;

namespace Admin.Api.Dashboard.Groups;

internal sealed class GroupForm
{
    public string? Name { get; set; }

    [FromForm(Name = "permission")]
    public List<string> Permissions { get; set; } = [];

    internal static GroupForm From(Group group) =>
        new() { Name = group.Name, Permissions = [.. group.Permissions.Select(grant => grant.Permission)] };

    internal static SavedField[] ListSaved(Group group) =>
        [
            SavedField.Line("name", T("Name"), group.Name),
            SavedField.Boxes("permission", T("Permissions"), group.Permissions.Select(grant => grant.Permission)),
        ];

    internal void Merge(FormMerge merge)
    {
        Name = merge.GetText("name", Name);
        Permissions = merge.GetTicked("permission", Permissions);
    }

    internal static bool CanBeGrantedBy(ClaimsPrincipal giver, IEnumerable<string> permissions) =>
        giver.Rights().Includes(new UserRights(false, permissions.ToHashSet(StringComparer.Ordinal)));

    internal async Task<bool> CheckAsync(AdminDbContext db, Group? stored, ModelStateDictionary state, CancellationToken cancellationToken)
    {
        var id = stored?.Id;
        Name =
            stored is not null && FieldErrors.IsSame(Name, stored.Name)
                ? stored.Name
                : state.CheckText("name", T("Name"), Name, Group.NameLength);
        if (await db.Groups.AnyAsync(group => group.Name == Name && group.Id != id, cancellationToken))
            state.AddModelError("name", T("A role with that name already exists."));
        if (Permissions.Except(Application.Access.Permissions.All.Select(permission => permission.Name)).Any())
            state.AddModelError("", T("One of the permissions does not exist."));
        return state.IsValid;
    }

    internal AuditText ApplyTo(Group group)
    {
        var details = group.Name == Name ? [] : new List<AuditText> { AuditPhrase.Was.With(group.Name) };
        group.Name = Name!;
        details.AddRange(
            Changes.Apply(
                group.Permissions,
                Permissions,
                grant => grant.Permission,
                name => new() { Permission = name },
                AuditText.FromPermission
            )
        );
        return AuditText.FromList(details);
    }
}
