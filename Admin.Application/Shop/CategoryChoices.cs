using ProductPlatform.Catalogue;
using ProductPlatform.Database.Changes;

namespace Admin.Application.Shop;

/// <summary>Keeps the names of the categories in memory, for menus and suggestions.</summary>
public sealed class CategoryChoices(CacheSource<AdminDbContext> source) : LiveCache<AdminDbContext, CategoryChoices.Choices>(source)
{
    /// <summary>Counting the categories of more products would delay the page, so it is done in the background.</summary>
    private const int MaxAwaitedProducts = 10_000;

    /// <summary>If there are more categories than a menu can show, the search finds the others.</summary>
    private const int MaxNames = 2000;

    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(10);

    public async ValueTask<IReadOnlyList<string>> GetAsync()
    {
        if (Last is not { Products: >= MaxAwaitedProducts } large)
            return (await GetAsync(CancellationToken.None)).Names;

        if (IsOlderThan(MaxAge))
            _ = UpdateAsync(CancellationToken.None);
        return large.Names;
    }

    protected override async Task<Choices> LoadAsync(AdminDbContext db)
    {
        var categories = await db.Products.ReadCategoriesAsync(CancellationToken.None);
        var shop = await StoredShop.ReadAsync(db, CancellationToken.None);
        var names = categories.Select(category => category.Name).Order(NameOrder.For(shop.Identity));
        return new Choices([.. names.Take(MaxNames)], categories.Sum(category => category.Products));
    }

    public sealed record Choices(IReadOnlyList<string> Names, int Products);
}
