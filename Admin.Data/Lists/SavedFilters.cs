using ProductPlatform.Database.Searching;

namespace Admin.Data.Lists;

public enum SavedFilterOutcome
{
    Added,

    /// <summary>The user's filter with this name has a new query.</summary>
    Replaced,
    Renamed,
    NotFound,

    /// <summary>Another filter of the user has this name.</summary>
    NameTaken,

    /// <summary>The user already has <see cref="SavedFilters.MaxPerUser"/> filters.</summary>
    TooMany,
}

/// <summary>The saved filters of the users. Changes to the filters of one user run one after the other.</summary>
public sealed class SavedFilters(AdminDbContext db)
{
    /// <summary>The maximum number of filters of a user over all lists.</summary>
    public const int MaxPerUser = 50;

    /// <summary>Lists a user's filters by name; <paramref name="list"/> null means all lists.</summary>
    public Task<List<SavedFilter>> ListAsync(int userId, string? list, CancellationToken cancellationToken) =>
        db
            .SavedFilters.AsNoTracking()
            .Where(filter => filter.UserId == userId && (list == null || filter.List == list))
            .OrderBy(filter => filter.Name)
            .ToListAsync(cancellationToken);

    /// <summary>Saves a filter. An existing filter with the same name gets the new query.</summary>
    public Task<SavedFilterOutcome> SaveAsync(int userId, string list, string name, string query, CancellationToken cancellationToken) =>
        WithUserLockAsync(
            userId,
            async token =>
            {
                var known = await db.SavedFilters.SingleOrDefaultAsync(
                    filter => filter.UserId == userId && filter.List == list && filter.Name == name,
                    token
                );
                if (known is not null)
                {
                    (known.Name, known.Query) = (name, query);
                    return SavedFilterOutcome.Replaced;
                }

                if (await db.SavedFilters.CountAsync(filter => filter.UserId == userId, token) >= MaxPerUser)
                    return SavedFilterOutcome.TooMany;

                db.SavedFilters.Add(
                    new SavedFilter
                    {
                        UserId = userId,
                        List = list,
                        Name = name,
                        Query = query,
                    }
                );
                return SavedFilterOutcome.Added;
            },
            cancellationToken
        );

    public Task<SavedFilterOutcome> RenameAsync(int userId, int id, string name, CancellationToken cancellationToken) =>
        WithUserLockAsync(
            userId,
            async token =>
            {
                var filter = await db.SavedFilters.SingleOrDefaultAsync(found => found.UserId == userId && found.Id == id, token);
                if (filter is null)
                    return SavedFilterOutcome.NotFound;

                var taken = await db.SavedFilters.AnyAsync(
                    other => other.UserId == userId && other.List == filter.List && other.Name == name && other.Id != id,
                    token
                );
                if (taken)
                    return SavedFilterOutcome.NameTaken;

                filter.Name = name;
                return SavedFilterOutcome.Renamed;
            },
            cancellationToken
        );

    /// <returns>Whether the filter existed.</returns>
    public async Task<bool> DeleteAsync(int userId, int id, CancellationToken cancellationToken) =>
        await db.SavedFilters.Where(filter => filter.UserId == userId && filter.Id == id).ExecuteDeleteAsync(cancellationToken) > 0;

    /// <summary>Locks the user's row, so that parallel requests can neither exceed the limit nor add a name twice.</summary>
    private Task<T> WithUserLockAsync<T>(int userId, Func<CancellationToken, Task<T>> change, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                await db.Database.SqlQuery<int>($"SELECT id AS Value FROM users WHERE id = {userId} FOR UPDATE").ToListAsync(token);
                var result = await change(token);
                await db.SaveChangesAsync(token);
                return result;
            },
            cancellationToken
        );
}
