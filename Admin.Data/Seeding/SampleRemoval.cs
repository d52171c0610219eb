using Admin.Data.Audit;

namespace Admin.Data.Seeding;

/// <summary>Sample products and users that are unchanged, and whether sample visits exist.</summary>
public sealed record UnchangedSamples(IReadOnlyList<Product> Products, IReadOnlyList<int> UserIds, bool HasVisits)
{
    public bool IsEmpty => Products.Count == 0 && UserIds.Count == 0 && !HasVisits;

    /// <summary>Whether the shop still has a setting or the page of the sample shop. Without other samples, the owner has chosen them.</summary>
    public bool HasShop { get; init; }
}

/// <summary>Finds and removes the data of <see cref="DemoData"/>. Everything that a person has added or changed stays.</summary>
public sealed class SampleRemoval(AdminDbContext db, ProductBatches batches, AuditLog audit, TimeProvider time)
{
    public async Task<UnchangedSamples> FindAsync(CancellationToken cancellationToken)
    {
        var samples = new UnchangedSamples(
            await SampleProducts.FindUnchangedAsync(db, cancellationToken),
            await FindUsersAsync(cancellationToken),
            await SampleVisits.ExistAsync(db, cancellationToken)
        );
        return samples with { HasShop = !samples.IsEmpty && await SampleShop.ExistsAsync(db, cancellationToken) };
    }

    /// <summary>Returns the sample products that stay, because a person has changed them.</summary>
    public async Task<List<Product>> FindChangedAsync(UnchangedSamples unchanged, CancellationToken cancellationToken)
    {
        var all = await SampleProducts.FindAllAsync(db, cancellationToken);
        return [.. all.ExceptBy(unchanged.Products.Select(product => product.Id), product => product.Id)];
    }

    /// <summary>Removes the samples in one transaction and returns them. Likes that sample users gave to other products stay.</summary>
    /// <param name="address">The client's IP address, for the audit log.</param>
    public Task<UnchangedSamples> RemoveAsync(string actor, string? address, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                var users = await RemoveUsersAsync(token);
                if (users.Count > 0 || !(await FindAsync(token)).IsEmpty)
                {
                    var now = time.GetUtcNow().UtcDateTime;
                    await SampleShop.RemoveAsync(db, now, token);
                    await SampleLikes.RemoveAsync(db, now, token);
                }

                var products = await RemoveProductsAsync(actor, token);
                if (users.Count > 0)
                {
                    audit.Add(
                        AuditKind.UserDeleted,
                        actor,
                        address,
                        AuditPhrase.SampleUsers,
                        users.Count == 1 ? AuditPhrase.OneDeleted : AuditPhrase.Deleted.With(users.Count)
                    );
                }

                await db.SaveChangesAsync(token);
                return new UnchangedSamples(products, users, await SampleVisits.RemoveAsync(db, token));
            },
            cancellationToken
        );

    private async Task<List<Product>> RemoveProductsAsync(string actor, CancellationToken cancellationToken)
    {
        var found = await SampleProducts.FindUnchangedAsync(db, cancellationToken);
        var times = found.ToDictionary(product => product.Id, product => product.UpdatedAt);
        var deleted = await batches.DeleteWhereAsync(times.Keys, locked => locked.UpdatedAt == times[locked.Id], actor, cancellationToken);
        var ids = deleted.Select(product => product.Id).ToList();
        await db.LikePeriods.Where(period => ids.Contains(period.ProductId)).ExecuteDeleteAsync(cancellationToken);
        await db.ProductVisits.Where(visits => ids.Contains(visits.ProductId)).ExecuteDeleteAsync(cancellationToken);
        return deleted;
    }

    private async Task<List<int>> RemoveUsersAsync(CancellationToken cancellationToken)
    {
        await Accounts.LockAsync(db, cancellationToken);
        var ids = await FindUsersAsync(cancellationToken);
        await db.Users.Where(user => ids.Contains(user.Id)).ExecuteDeleteAsync(cancellationToken);
        return ids;
    }

    private async Task<List<int>> FindUsersAsync(CancellationToken cancellationToken)
    {
        var emails = Samples.Users.Select(sample => sample.Email).ToList();
        var candidates = await db
            .Users.AsNoTracking()
            .Where(user => emails.Contains(user.Email!))
            .Where(user => user.IsActive && !user.IsStaff && !user.IsSuperuser && user.PasswordHash == null && user.LastLogin == null)
            .Where(user => user.Groups.Count == 0 && user.Permissions.Count == 0)
            .ToListAsync(cancellationToken);
        if (candidates.Count == 0)
            return [];

        var editedSubjects = await db
            .AuditLog.Where(entry => entry.Kind == AuditKind.UserAdded || entry.Kind == AuditKind.UserChanged)
            .Select(entry => entry.Subject)
            .ToHashSetAsync(cancellationToken);
        return
        [
            .. from user in candidates
            join sample in Samples.Users on user.Email equals sample.Email
            where user.Name == sample.Name && user.UserName == sample.UserName && !editedSubjects.Contains($"user {user.UserName}")
            select user.Id,
        ];
    }
}
