using Admin.Api.Dashboard.Lists;
using Admin.Data.Lists;
using Admin.Languages;

namespace Admin.Api.Dashboard.Users;

[Authorize(Policy = Permissions.ViewUsers)]
internal sealed class IndexModel(AdminDbContext db, SavedFilters saved, AccountLinks links) : PageModel
{
    internal UserFilter Filter { get; private set; } = null!;
    internal ListView View { get; private set; } = null!;
    internal IReadOnlyList<User> Rows { get; private set; } = [];
    internal IReadOnlyList<Group> Groups { get; private set; } = [];
    internal PageLinks Links { get; private set; } = null!;

    /// <summary>Null if there are too many users to count them for each choice.</summary>
    internal UserFacets? Facets { get; private set; }

    /// <summary>The IDs of the users with an open invitation or password link.</summary>
    internal IReadOnlyCollection<int> WithLink { get; private set; } = [];

    /// <summary>Whether a user has permissions that the roles don't give.</summary>
    internal bool HasFurtherPermissions(User user)
    {
        var roles = Groups.Where(role => user.Groups.Any(own => own.Id == role.Id));
        var given = UserRights.From(roles.SelectMany(role => role.Permissions).Select(grant => grant.Permission));
        return !user.IsSuperuser && user.Permissions.Any(grant => !given.Can(grant.Permission));
    }

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        Filter = new UserFilter(HttpContext, Request.Query);
        View = await ListView.ReadAsync(saved, HttpContext, cancellationToken);
        Groups = await db
            .Groups.AsNoTracking()
            .Include(group => group.Permissions)
            .OrderBy(group => group.Name)
            .ToListAsync(cancellationToken);
        Facets = await UserFacets.CountAsync(db, Filter, cancellationToken);
        var found = Filter.Apply(db);
        var total = await found.CountAsync(cancellationToken);
        var text = Filter.IsActive
            ? Counted(await db.Users.CountAsync(cancellationToken), "{1} of {0} user", "{1} of {0} users", Numbers.Format(total))
            : Counted(total, "{0} user", "{0} users");
        Links = Filter.CreateLinks(total, text);
        var withRights = found.Include(user => user.Groups).Include(user => user.Permissions).AsSingleQuery();
        Rows = await Links.TakePage(withRights).ToListAsync(cancellationToken);
        WithLink = (await links.ListOpenAsync(cancellationToken)).Keys;
    }
}
