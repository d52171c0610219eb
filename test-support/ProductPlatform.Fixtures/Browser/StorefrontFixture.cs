using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Fixtures.Hosts;

namespace ProductPlatform.Fixtures.Browser;

/// <summary>Runs the storefront in a browser, with a stub of Admin.</summary>
public sealed class StorefrontFixture : IAsyncLifetime
{
    private readonly MainApiFixture _main = new();
    private Chrome _chrome = null!;

    public AdminStub Admin => _main.Admin;

    /// <summary>The folder of the uploaded pictures.</summary>
    public string Pictures => _main.Pictures;

    public async Task InitializeAsync()
    {
        await _main.InitializeAsync();
        _chrome = await Chrome.StartAsync(_main.Http.BaseAddress!, "/shop/icon.svg");
    }

    public async Task DisposeAsync()
    {
        if (_chrome is not null)
            await _chrome.DisposeAsync();
        await _main.DisposeAsync();
    }

    public Task<int> AddAsync(
        string title,
        string image = "/pictures/mug.svg",
        ProductDetails? details = null,
        ProductDisplay? display = null
    ) => _main.AddProductAsync(title, image, details: details, display: display);

    public Task HideAsync(int id) =>
        _main.WithDatabaseAsync(async db =>
        {
            (await db.Products.FindAsync(id))!.DeletedAt = DateTime.UtcNow;
            await db.SaveChangesAsync();
        });

    public Task SetIdentityAsync(ShopIdentity identity) => _main.SetIdentityAsync(identity);

    /// <summary>Replaces the text pages.</summary>
    public Task SetPagesAsync(IReadOnlyList<TextPage> pages) =>
        _main.WithDatabaseAsync(async db =>
        {
            foreach (var place in await StoredPage.ReadAllAsync(db, CancellationToken.None))
                place.Content = pages.ElementAtOrDefault(place.Id - 1);
            await db.SaveChangesAsync();
        });

    internal Task<Tab> OpenAsync(TabOptions? options = null) => _chrome.OpenAsync((options ?? new TabOptions()) with { Person = null });

    /// <summary>Opens another storefront with different settings. The caller disposes both.</summary>
    internal async Task<(MainApp App, Tab Tab)> OpenOtherAsync(bool script, params (string Key, string Value)[] settings)
    {
        var app = _main.Start(Admin, settings);
        return (app, await _chrome.OpenOtherAsync(app.ClientOptions.BaseAddress, new TabOptions { Person = null, Script = script }));
    }
}
