using ProductPlatform.Catalogue;

namespace Admin.Data.Seeding;

/// <summary>The number of added users, added products and previously deleted products.</summary>
public sealed record DemoDataResult(int Users, int Products, int Deleted);

/// <summary>The demonstration data for development: 100 users, and a shop with 12 products and two months of visits and likes.</summary>
public sealed class DemoData(AdminDbContext db, ProductCreator products, ProductBatches batches, TimeProvider time)
{
    /// <summary>The author of the sample products in the product history.</summary>
    public const string Actor = Samples.Actor;

    /// <summary>Fills a new database: 100 users if it has no users, and 12 products if it never had a product.</summary>
    public async Task SeedEmptyAsync(CancellationToken cancellationToken)
    {
        // A database with staff is in use. Removed samples must not return, even after their history has expired.
        if (await db.Users.AnyAsync(user => user.IsStaff, cancellationToken))
            return;

        if (!await db.Users.AnyAsync(cancellationToken))
            await AddUsersAsync(cancellationToken);

        // The history also contains deleted products. If a developer deletes all products, they don't return at the next start.
        if (!await db.ProductHistory.AnyAsync(cancellationToken) && !await db.Products.AnyAsync(cancellationToken))
            await AddProductsAsync(cancellationToken);
    }

    /// <summary>Adds the missing demonstration users and products, which are identified by user name, title or SKU.</summary>
    public async Task<DemoDataResult> AddMissingAsync(CancellationToken cancellationToken) =>
        new(await AddUsersAsync(cancellationToken), await AddProductsAsync(cancellationToken), Deleted: 0);

    /// <summary>Replaces all products and their likes with the demonstration data. Accounts and the history are kept.</summary>
    public async Task<DemoDataResult> ResetAsync(CancellationToken cancellationToken)
    {
        var ids = await db.Products.Select(product => product.Id).ToListAsync(cancellationToken);
        var deletion = await batches.DeleteAsync(ids, Samples.Actor, cancellationToken);
        await SampleVisits.RemoveAsync(db, cancellationToken);
        await db.InTransactionAsync(
            async token =>
            {
                await SampleLikes.RemoveAsync(db, time.GetUtcNow().UtcDateTime, token);
                return true;
            },
            cancellationToken
        );
        return await AddMissingAsync(cancellationToken) with { Deleted = deletion.Count };
    }

    private async Task<int> AddUsersAsync(CancellationToken cancellationToken)
    {
        var present = await db.Users.Select(user => user.UserName).ToHashSetAsync(cancellationToken);
        List<User> missing =
        [
            .. from sample in Samples.Users
            where !present.Contains(sample.UserName)
            select new User
            {
                // These users have no password, so they can't sign in.
                Name = sample.Name,
                Email = sample.Email,
                UserName = sample.UserName,
                NormalizedUserName = sample.UserName.ToUpperInvariant(),
                SecurityStamp = Guid.NewGuid().ToString("N"),
                DateJoined = time.GetUtcNow().UtcDateTime,
            },
        ];
        db.Users.AddRange(missing);
        await db.SaveChangesAsync(cancellationToken);
        return missing.Count;
    }

    private async Task<int> AddProductsAsync(CancellationToken cancellationToken)
    {
        var present = await db.Products.Select(product => product.Title).ToHashSetAsync(cancellationToken);
        var taken = await db
            .Products.WithSkus(Samples.Products.Select(sample => sample.Sku))
            .Select(product => product.SkuKey)
            .ToHashSetAsync(cancellationToken);
        var missing = Samples
            .Products.Where(sample => !present.Contains(sample.Title) && !taken.Contains(SkuKeys.From(sample.Sku)))
            .ToList();
        Dictionary<int, SampleProduct> added = [];
        foreach (var sample in missing)
        {
            var creation = new ProductCreation(sample.Content, InitialLikes: 0, Samples.Actor);
            added[(await products.CreateAsync(creation, cancellationToken)).Id] = sample;
        }

        await db.InTransactionAsync(
            async token =>
            {
                await SampleLikes.AddAsync(db, added, time.GetUtcNow().UtcDateTime, token);
                return true;
            },
            cancellationToken
        );
        await SampleShop.AddAsync(db, time, cancellationToken);
        var calendar = await ShopCalendar.ReadAsync(db, cancellationToken);
        await SampleVisits.AddAsync(db, calendar.GetToday(time), cancellationToken);
        return missing.Count;
    }
}
