namespace Admin.Api.Dashboard.Users;

/// <summary>The number of users for each choice of a filter, with the current search and the current choice of the other filter.</summary>
internal sealed record UserFacets(IReadOnlyDictionary<string, int> Kinds, IReadOnlyDictionary<int, int> Groups)
{
    internal const int MaxRows = 100_000;

    /// <summary>Returns null if the search finds more than <see cref="MaxRows"/> users.</summary>
    internal static async Task<UserFacets?> CountAsync(AdminDbContext db, UserFilter filter, CancellationToken cancellationToken)
    {
        var kinds = await filter
            .ApplyGroup(filter.ApplySearch(db))
            .OrderBy(user => user.Id)
            .Take(MaxRows + 1)
            .GroupBy(user => 1)
            .Select(users => new
            {
                Rows = users.Count(),
                Staff = users.Count(user => user.IsStaff),
                Superusers = users.Count(user => user.IsSuperuser),
                Active = users.Count(user => user.IsActive),
                Never = users.Count(user => user.LastLogin == null),
                PasswordOnly = users.Count(user => user.IsStaff && user.PasswordHash != null && user.AuthenticatorKey == null),
            })
            .SingleOrDefaultAsync(cancellationToken);
        if (kinds?.Rows > MaxRows)
            return null;

        var groups = await filter
            .ApplyKind(filter.ApplySearch(db))
            .SelectMany(user => user.Groups)
            .GroupBy(group => group.Id)
            .Select(same => new { same.Key, Count = same.Count() })
            .ToDictionaryAsync(group => group.Key, group => group.Count, cancellationToken);
        int[] counts = kinds is null
            ? [0, 0, 0, 0, 0, 0]
            : [kinds.Staff, kinds.Superusers, kinds.Active, kinds.Rows - kinds.Active, kinds.Never, kinds.PasswordOnly];
        return new UserFacets(UserFilter.Kinds.Zip(counts).ToDictionary(pair => pair.First.Value, pair => pair.Second), groups);
    }
}
