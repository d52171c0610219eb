namespace Admin.Api.Dashboard.Audit;

/// <summary>Finds the stored actors by the names that the list of changes shows for them.</summary>
internal sealed class ShownNames(IReadOnlyList<(string Actor, string Name)> people)
{
    /// <summary>Reads the users who can have made a change.</summary>
    /// <param name="others">The actors that aren't users.</param>
    internal static async Task<ShownNames> ReadAsync(
        AdminDbContext db,
        IEnumerable<(string Actor, string Name)> others,
        CancellationToken cancellationToken
    )
    {
        var users = await db
            .Users.Where(user => user.UserName != null && (user.IsStaff || user.LastLogin != null))
            .Select(user => new { user.UserName, user.Name })
            .ToListAsync(cancellationToken);
        return new ShownNames([.. users.Select(user => (user.UserName!, user.Name)), .. others]);
    }

    /// <summary>Returns the actors whose names contain a word. Case and accents don't matter, as in the database.</summary>
    internal List<string> Find(string word) =>
        [
            .. from person in people
            where
                CultureInfo.InvariantCulture.CompareInfo.IndexOf(
                    person.Name,
                    word,
                    CompareOptions.IgnoreCase | CompareOptions.IgnoreNonSpace
                ) >= 0
            select person.Actor,
        ];
}
