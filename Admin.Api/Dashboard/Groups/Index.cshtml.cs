namespace Admin.Api.Dashboard.Groups;

[Authorize(Policy = Permissions.ViewGroups)]
internal sealed class IndexModel(AdminDbContext db) : PageModel
{
    internal string Search { get; private set; } = "";

    internal IReadOnlyList<Row> Rows { get; private set; } = [];

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        Search = Request.Query.Text("q");
        Rows = await db
            .Groups.Where(group => group.Name.Contains(Search))
            .OrderBy(group => group.Name)
            .Select(group => new Row(group.Id, group.Name, group.Users.Count, group.Permissions.Count))
            .ToListAsync(cancellationToken);
    }

    internal sealed record Row(int Id, string Name, int Users, int Permissions);
}
