using Admin.Api.Dashboard.Lists;
using Admin.Data.Lists;
using Admin.Languages;

namespace Admin.Api.Dashboard.Users;

[Authorize(Policy = Permissions.ViewUsers)]
internal sealed class IndexModel(AdminDbContext db, SavedFilters saved) : PageModel
{
    internal UserFilter Filter { get; private set; } = null!;
    internal ListView View { get; private set; } = null!;
    internal IReadOnlyList<User> Rows { get; private set; } = [];
    internal IReadOnlyList<Group> Groups { get; private set; } = [];
    internal PageLinks Links { get; private set; } = null!;

    /// <summary>Null if there are too many users to count them for each choice.</summary>
    internal UserFacets? Facets { get; private set; }

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        Filter = new UserFilter(HttpContext, Request.Query);
        View = await ListView.ReadAsync(saved, HttpContext, cancellationToken);
        Groups = await db.Groups.AsNoTracking().OrderBy(group => group.Name).ToListAsync(cancellationToken);
        Facets = await UserFacets.CountAsync(db, Filter, cancellationToken);
        var found = Filter.Apply(db);
        var total = await found.CountAsync(cancellationToken);
        var text = Filter.IsActive
            ? Counted(await db.Users.CountAsync(cancellationToken), "{1} of {0} user", "{1} of {0} users", Numbers.Format(total))
            : Counted(total, "{0} user", "{0} users");
        Links = Filter.CreateLinks(total, text);
        Rows = await Links.TakePage(found.Include(user => user.Groups)).ToListAsync(cancellationToken);
    }
}
