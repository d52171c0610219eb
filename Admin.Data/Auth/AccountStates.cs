using System.Text.Json;
using Microsoft.EntityFrameworkCore.ChangeTracking;

namespace Admin.Data.Auth;

/// <summary>
/// Binds links to the credentials, address, rights and state of their accounts. A link stores a hash of these values, so that it also
/// stops working after a change with SQL.
/// </summary>
public static class AccountStates
{
    /// <summary>
    /// Deletes the links whose accounts have changed, so that they don't work again when the change is reverted. Links without a hash get
    /// the current one.
    /// </summary>
    public static async Task EndOutdatedLinksAsync(this AdminDbContext db, CancellationToken cancellationToken)
    {
        // Read the links first. A link that is newer than the hashes would look outdated.
        var links = await db.AccountLinks.AsNoTracking().OrderBy(link => link.Id).ToListAsync(cancellationToken);
        if (links.Count == 0)
            return;

        var hashes = await ReadHashesAsync(db, links.ConvertAll(link => link.UserId), cancellationToken);
        foreach (var link in links)
        {
            var current = hashes.GetValueOrDefault(link.UserId, []);
            var row = db.AccountLinks.Where(stored => stored.Id == link.Id);
            if (link.AccountHash is null)
                await row.ExecuteUpdateAsync(set => set.SetProperty(stored => stored.AccountHash, current), cancellationToken);
            else if (!link.AccountHash.SequenceEqual(current))
                await row.ExecuteDeleteAsync(cancellationToken);
        }
    }

    /// <summary>Returns the hash of an account's state; empty if the account doesn't exist.</summary>
    internal static async Task<byte[]> ReadHashAsync(AdminDbContext db, int userId, CancellationToken cancellationToken) =>
        (await ReadHashesAsync(db, [userId], cancellationToken)).GetValueOrDefault(userId, []);

    /// <summary>Whether saving the entry can change the state of an existing account.</summary>
    internal static bool IsAffectedBy(EntityEntry entry) =>
        entry.Entity switch
        {
            _ when entry.State == EntityState.Unchanged => false,
            User or Group => entry.State != EntityState.Added,
            UserGrant or GroupGrant or IdentityUserLogin<int> => true,
            _ => entry.Metadata.Name == UserModel.Memberships,
        };

    internal static async Task<Dictionary<int, byte[]>> ReadHashesAsync(
        AdminDbContext db,
        List<int> ids,
        CancellationToken cancellationToken
    )
    {
        var users = await db
            .Users.AsNoTracking()
            .Where(user => ids.Contains(user.Id))
            .Include(user => user.Permissions)
            .Include(user => user.Groups)
                .ThenInclude(group => group.Permissions)
            .AsSingleQuery()
            .ToListAsync(cancellationToken);
        var logins = await db.Set<IdentityUserLogin<int>>()
            .AsNoTracking()
            .Where(login => ids.Contains(login.UserId))
            .ToListAsync(cancellationToken);
        return users.ToDictionary(user => user.Id, user => ComputeHash(user, logins.Where(login => login.UserId == user.Id)));
    }

    // A change of this format ends all stored links.
    private static byte[] ComputeHash(User user, IEnumerable<IdentityUserLogin<int>> logins)
    {
        object?[] state =
        [
            user.UserName,
            user.Email,
            user.PasswordHash,
            user.IsActive,
            user.IsStaff,
            user.IsSuperuser,
            user.Groups.Select(group => group.Id).Order(),
            user.Groups.SelectMany(group => group.Permissions).Select(grant => grant.Permission).Order(StringComparer.Ordinal),
            user.Permissions.Select(grant => grant.Permission).Order(StringComparer.Ordinal),
            logins.Select(login => $"{login.LoginProvider} {login.ProviderKey}").Order(StringComparer.Ordinal),
        ];
        return SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(state));
    }
}
