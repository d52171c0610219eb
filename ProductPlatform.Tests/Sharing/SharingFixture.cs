using Admin.Data.Products;
using Admin.Data.Shop;
using Microsoft.AspNetCore.Builder;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Sharing;

/// <summary>A dashboard that knows the shop's address and can ask Main.Worker, with a user who may only view products.</summary>
public sealed class SharingFixture : IAsyncLifetime
{
    internal const string Address = "https://shop.example";

    private readonly DashboardFixture _dashboard = new();
    private WebApplication _worker = null!;

    internal Scenario Scenario { get; private set; } = null!;
    internal AdminApp App { get; private set; } = null!;
    internal Visitor Viewer { get; private set; } = null!;
    internal DashboardFixture Dashboard => _dashboard;

    public async Task InitializeAsync()
    {
        Scenario = await Scenario.CreateAsync();
        await _dashboard.StartAsync(Scenario.AdminDatabase, Scenario.Broker);
        _worker = FullPlatform.BuildMainWorker(Scenario);
        await _worker.StartAsync();
        App = _dashboard.Start(
            ("Storefront:Address", Address),
            ("services:main-worker:http:0", _worker.Urls.First()),
            ("Internal:Secret", Scenario.InternalSecret)
        );
        Viewer = App.NewVisitor(await _dashboard.AddUserAsync(null, "products.view"));
        await Viewer.SignInAsync(Viewer.User!.UserName!, TestPassword.Text);
        var shop = new ShopIdentity("Atelier", "EUR")
        {
            Language = "nl",
            Country = "BE",
            TimeZone = "Europe/Brussels",
            SinglePieces = true,
        };
        await _dashboard.WithAsync(services => services.GetRequiredService<ShopStore>().TrySaveAsync(shop, 0, _ => { }, default));
    }

    /// <summary>Adds a visible product, and waits until the shop has it.</summary>
    internal async Task<int> AddAsync(string title, decimal? price = null, bool isSold = false)
    {
        var content = new ProductContent(title, "/pictures/mug.svg")
        {
            Details = new() { Price = price },
            Display = new() { SoldOut = isSold },
        };
        var id = 0;
        await ChangeAsync(async store => id = (await store.CreateAsync(content, 0, "test", default)).Id);
        await WaitForShopAsync(id, isHidden: false);
        return id;
    }

    internal async Task SetHiddenAsync(int id, bool isHidden)
    {
        await ChangeAsync(store => store.UpdateAsync(id, new(content => content, "test") { IsHidden = isHidden }, null, default));
        await WaitForShopAsync(id, isHidden);
    }

    public async Task DisposeAsync()
    {
        Viewer.Dispose();
        await App.DisposeAsync();
        await _worker.StopAsync();
        await _worker.DisposeAsync();
        await _dashboard.DisposeAsync();
        await Scenario.DisposeAsync();
    }

    private Task ChangeAsync(Func<ProductStore, Task> change) =>
        _dashboard.WithAsync(services => change(services.GetRequiredService<ProductStore>()));

    private async Task WaitForShopAsync(int id, bool isHidden)
    {
        await using var main = Scenario.OpenMain();
        var copy = main.Products.Where(product => product.Id == id && (product.DeletedAt != null) == isHidden);
        await Eventually.IsTrueAsync(() => copy.AnyAsync(), "the shop has the change");
    }
}
