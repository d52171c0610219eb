namespace Admin.Data.Import;

/// <summary>Imports users with the IDs that likes refer to. Existing users are not changed.</summary>
public sealed class DjangoUserImport(AdminDbContext db, TimeProvider time)
{
    /// <summary>The address for a user without a unique one.</summary>
    private static string GetPlaceholderEmail(int id) => $"user-{id}@{User.PlaceholderDomain}";

    public Task<DjangoImportOutcome> StoreAsync(IReadOnlyCollection<DjangoUser> users, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                var ids = users.Select(user => user.Id).ToList();
                var emails = users.Select(user => user.Email).OfType<string>().ToList();
                var known = await db.Users.Where(user => ids.Contains(user.Id)).ToDictionaryAsync(user => user.Id, token);
                var taken = await db.Users.Where(user => emails.Contains(user.Email!)).Select(user => user.Email!).ToListAsync(token);
                var free = new HashSet<string>(emails.Except(taken, StringComparer.OrdinalIgnoreCase), StringComparer.OrdinalIgnoreCase);
                List<string> problems = [];
                List<User> added = [];
                foreach (var user in users)
                {
                    if (!known.TryGetValue(user.Id, out var existing))
                    {
                        added.Add(Create(user, free));
                    }
                    else if (!IsSame(existing, user))
                    {
                        problems.Add(
                            $"User {user.Id} was not imported, because {existing.Label} already has this id and gets the likes of the imported user."
                        );
                    }
                }

                db.Users.AddRange(added);
                await db.SaveChangesAsync(token);
                return new DjangoImportOutcome(added.Count, problems);
            },
            cancellationToken
        );

    private User Create(DjangoUser user, HashSet<string> free) =>
        new()
        {
            Id = user.Id,
            Name = TruncateName(user.Name) ?? $"User {user.Id}",
            Email =
                user.Email is { Length: > 0 and <= User.EmailLength } email && free.Remove(email) ? email : GetPlaceholderEmail(user.Id),
            DateJoined = time.GetUtcNow().UtcDateTime,
        };

    private static bool IsSame(User existing, DjangoUser user) =>
        existing.Email == GetPlaceholderEmail(user.Id) || string.Equals(existing.Email, user.Email, StringComparison.OrdinalIgnoreCase);

    /// <summary>Shortens a name to the length of its column; null if it is empty.</summary>
    internal static string? TruncateName(string? name) => string.IsNullOrWhiteSpace(name) ? null : name.Truncate(User.NameLength);
}
