using Admin.Data.Shop;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Products;

/// <summary>Tests the orders and the former addresses after a rename and its undo. Each test has an empty shop.</summary>
public sealed class RenameUndoTests : IAsyncLifetime
{
    private const string Categories = "/admin/front/categories";

    private readonly DashboardFixture _dashboard = new();
    private Visitor _owner = null!;

    public async Task InitializeAsync()
    {
        await _dashboard.InitializeAsync();
        _owner = await _dashboard.VisitAsSuperuserAsync();
    }

    public async Task DisposeAsync()
    {
        _owner.Dispose();
        await _dashboard.DisposeAsync();
    }

    [Fact]
    public async Task The_undo_of_a_merge_restores_the_order_and_the_former_addresses_and_can_be_taken_back()
    {
        await AddCategoriesAsync("Timber", "Mugs", "Textiles");
        await RenameAsync("Textiles", "Timber");
        await AddAsync(("category", "Gifts"));
        await _owner.ReadAsync("/admin/products");

        var merge = await RenameAsync("Timber", "gifts");
        Assert.StartsWith("The two categories became one.", (await ReadAsync("/admin/products", ".flash p"))[0], StringComparison.Ordinal);
        Assert.Equal(["Mugs", "Gifts"], await ReadAsync(Categories, "li .name"));

        var undo = await SaveAsync(merge);
        Assert.Equal(["Timber", "Mugs", "Gifts"], await ReadAsync(Categories, "li .name"));
        Assert.Equal([new("Textiles", "Timber")], (await ReadShopAsync()).Renames);

        await SaveAsync(undo);
        Assert.Equal(["Mugs", "Gifts"], await ReadAsync(Categories, "li .name"));
        Assert.Equal([new("Textiles", "Gifts"), new("Timber", "Gifts")], (await ReadShopAsync()).Renames);
    }

    [Fact]
    public async Task A_name_that_was_used_before_takes_the_place_of_the_renamed_category()
    {
        await AddCategoriesAsync("Wood", "Kitchen", "Mugs", "Vases");
        var first = await RenameAsync("Wood", "Timber");
        var second = await RenameAsync("Vases", "Wood");
        Assert.Equal(["Timber", "Kitchen", "Mugs", "Wood"], await ReadAsync(Categories, "li .name"));

        await SaveAsync(second);
        Assert.Equal([new("Wood", "Timber")], (await ReadShopAsync()).Renames);

        await SaveAsync(first);
        Assert.Equal(["Wood", "Kitchen", "Mugs", "Vases"], await ReadAsync(Categories, "li .name"));
        Assert.Equal([new("Timber", "Wood")], (await ReadShopAsync()).Renames);
    }

    [Fact]
    public async Task An_undo_keeps_later_moves()
    {
        await AddCategoriesAsync("Wood", "Kitchen", "Mugs", "Vases");
        var merge = await RenameAsync("Wood", "Mugs");
        var rename = await RenameAsync("Vases", "Urns");
        await SaveAsync(Categories + "?handler=Move&id=Urns&to=1");

        await SaveAsync(merge);
        await SaveAsync(rename);

        Assert.Equal(["Wood", "Kitchen", "Vases", "Mugs"], await ReadAsync(Categories, "li .name"));
    }

    [Fact]
    public async Task Attributes_regain_their_places_and_filters_after_one_had_the_name_of_another()
    {
        await AddAsync(("new-attribute-1-name", "Wood"), ("new-attribute-1", "Teak"));
        await AddAsync(("new-attribute-1-name", "Size"), ("new-attribute-1", "Large"));
        AttributeSetting[] settings = [new("Wood", IsFilter: true), new("Size", IsFilter: false)];
        await _dashboard.WithAsync(async services =>
        {
            var store = services.GetRequiredService<ShopStore>();
            var shop = await store.LockAsync(default);
            await store.TrySaveAsync(shop.Identity with { Attributes = settings }, shop.Version, _ => { }, default);
        });

        var first = await SaveAsync("/admin/products/attribute?name=Wood", ("to", "Timber"));
        var second = await SaveAsync("/admin/products/attribute?name=Size", ("to", "Wood"));
        Assert.Equal([new("Timber", IsFilter: true), new("Wood", IsFilter: false)], (await ReadShopAsync()).Identity.Attributes);

        await SaveAsync(second);
        await SaveAsync(first);
        Assert.Equal(settings, (await ReadShopAsync()).Identity.Attributes);
    }

    /// <summary>Adds one product for each category, and gives the categories this order.</summary>
    private async Task AddCategoriesAsync(params string[] names)
    {
        foreach (var name in names)
            await AddAsync(("category", name));
        foreach (var (index, name) in names.Index())
            await SaveAsync($"{Categories}?handler=Move&id={name}&to={index}");
    }

    private Task<string> AddAsync(params (string, string)[] fields) =>
        SaveAsync("/admin/products/add", [("title", "Vase"), ("image", "/pictures/mug.svg"), .. fields]);

    private Task<string> RenameAsync(string from, string to) => SaveAsync("/admin/products/category", ("category", from), ("name", to));

    /// <summary>Returns the address that undoes the last change of products.</summary>
    private async Task<string> SaveAsync(string path, params (string, string)[] fields)
    {
        Assert.Equal(302, await _owner.PostStatusAsync(path, fields));
        return $"/admin/products/undo?at={(await _dashboard.QueryAsync(db => db.ProductHistory.MaxAsync(entry => entry.ChangedAt))).Ticks}";
    }

    private Task<StoredShop> ReadShopAsync() => _dashboard.QueryAsync(db => StoredShop.ReadAsync(db, default));

    private async Task<string[]> ReadAsync(string path, string selector) => [.. PageForm.ReadTexts(await _owner.ReadAsync(path), selector)];
}
