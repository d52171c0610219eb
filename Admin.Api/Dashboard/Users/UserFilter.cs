using System.Linq.Expressions;
using Admin.Api.Dashboard.Lists;

namespace Admin.Api.Dashboard.Users;

internal sealed class UserFilter(HttpContext context, IQueryCollection query)
    : ListFilter<User>(query, Columns, sort: new SortOrder("username", IsDescending: false))
{
    private static readonly Dictionary<string, Expression<Func<User, object?>>> Columns = new()
    {
        ["id"] = user => user.Id,
        ["username"] = user => user.UserName ?? user.Email,
        ["name"] = user => user.Name,
        ["email"] = user => user.Email,
        ["login"] = user => user.LastLogin,
        ["joined"] = user => user.DateJoined,
    };

    internal static readonly (string Value, string Label, Expression<Func<User, bool>> Condition)[] Kinds =
    [
        ("staff", Translatable("Staff"), user => user.IsStaff),
        ("superuser", Translatable("Superusers"), user => user.IsSuperuser),
        ("active", Translatable("Active users"), user => user.IsActive),
        ("inactive", Translatable("Inactive users"), user => !user.IsActive),
        ("never", Translatable("Never signed in"), user => user.LastLogin == null),
        ("password-only", Translatable("Staff without a second factor"), user =>
            user.IsStaff && user.PasswordHash != null && user.AuthenticatorKey == null
        ),
    ];

    internal string Kind { get; } = query.Choice("kind", Kinds.Select(kind => kind.Value));
    internal int? GroupId { get; } = query.Number("group");

    internal bool IsActive => Search.Length > 0 || Kind.Length > 0 || GroupId is not null || On is not null;

    /// <summary>Without a chosen order, staff come first, because a shop can have many other users.</summary>
    internal IQueryable<User> Apply(AdminDbContext db)
    {
        var found = ApplyKind(ApplyGroup(ApplySearch(db)));
        return Sort is null
            ? found.OrderByDescending(user => user.IsStaff).ThenBy(Columns["username"]).ThenBy(user => user.Id)
            : ApplySort(found);
    }

    /// <summary>The users of the period that contain all words of the search, regardless of the other filters.</summary>
    internal IQueryable<User> ApplySearch(AdminDbContext db) =>
        ApplyPeriod(db.Users.AsNoTracking())
            .Search(Search, word => user => user.Name.Contains(word) || user.Email!.Contains(word) || user.UserName!.Contains(word));

    internal IQueryable<User> ApplyGroup(IQueryable<User> users) =>
        GroupId is { } id ? users.Where(user => user.Groups.Any(group => group.Id == id)) : users;

    internal IQueryable<User> ApplyKind(IQueryable<User> users) =>
        Kind.Length > 0 ? users.Where(Array.Find(Kinds, kind => kind.Value == Kind).Condition) : users;

    private IQueryable<User> ApplyPeriod(IQueryable<User> users) =>
        On?.ToUtc(context.Zone()) is var (start, end) ? users.Where(user => user.DateJoined >= start && user.DateJoined < end) : users;
}
