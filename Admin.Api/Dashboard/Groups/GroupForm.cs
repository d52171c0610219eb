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

    internal GroupDetails ToDetails() => new(Name, Permissions);
}
