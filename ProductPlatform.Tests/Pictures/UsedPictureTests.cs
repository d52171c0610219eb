using System.Net;
using System.Text.Json.Nodes;
using Admin.Application.Pictures;
using Admin.Data.Products;
using Admin.Data.Shop;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Catalogue;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Pictures;

/// <summary>Tests who can read an uploaded picture in both APIs, and at which address.</summary>
public sealed class UsedPictureTests : IAsyncLifetime
{
    private Scenario _scenario = null!;
    private AdminApp _admin = null!;
    private MainApp _main = null!;

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        _admin = AdminApp.Start(_scenario.AdminDatabase, _scenario.Broker);
        _main = MainApp.Start(_scenario.MainDatabase, _scenario.Broker, _admin.ClientOptions.BaseAddress);
        await _scenario.StartMainWorkerAsync();
    }

    public async Task DisposeAsync()
    {
        await _main.DisposeAsync();
        await _admin.DisposeAsync();
        await _scenario.DisposeAsync();
    }

    [Fact]
    public async Task A_removed_photo_is_served_only_to_staff_and_tokens_until_it_returns()
    {
        var (replaced, second, inGallery, hidden) = (
            await UploadAsync(1),
            await UploadAsync(2),
            await UploadAsync(3),
            await UploadAsync(4)
        );
        await WaitForStatusAsync(200, replaced);
        var id = await AddAsync(new("Vase", replaced) { Display = new() { Gallery = new([inGallery]) } });
        var hiddenId = await AddAsync(new("Jug", hidden));
        await WithAsync<ProductStore>(store =>
            store.UpdateAsync(hiddenId, new(content => content, "test") { IsHidden = true }, null, default)
        );
        await WaitForStatusAsync(200, replaced, inGallery);

        await WithAsync<ProductStore>(store =>
            store.UpdateAsync(id, new(content => content with { Image = second }, "test"), null, default)
        );
        await WaitForStatusAsync(404, replaced, replaced.Replace(".webp", "-preview.jpg"), replaced.Replace(".webp", "-small.webp"));
        await WaitForStatusAsync(200, second, inGallery, hidden);
        await AssertPrivateAsync(replaced);

        await WithAsync<ProductStore>(store => store.DeleteAsync(id, null, "test", default));
        await WaitForStatusAsync(404, second, inGallery);

        await WithAsync<ProductBatches>(batches => batches.RestoreAsync([id], "test", default));
        await WaitForStatusAsync(200, second, inGallery);
    }

    [Fact]
    public async Task The_photos_of_settings_and_pages_are_public_until_they_are_removed()
    {
        var (logo, onPage) = (await UploadAsync(1), await UploadAsync(2));
        var shop = new ShopIdentity("Oak", "EUR") { Logo = new(PictureName.FromAddress(logo)!, 20, 10) };
        await WithAsync<ShopStore>(store => store.TrySaveAsync(shop, 0, _ => { }, default));
        await WithAsync<PageStore>(store => store.SaveAsync(null, 0, new("kiln", "Kiln", $"![]({onPage}#20x10)"), _ => { }, default));
        await WaitForStatusAsync(200, logo, onPage);

        // The shop doesn't need Admin for what it shows.
        await using (
            var alone = MainApp.Start(_scenario.MainDatabase, _scenario.Broker, new Uri($"http://127.0.0.1:{LoopbackPort.Find()}"))
        )
        {
            using var visitor = new Visitor(alone.ClientOptions.BaseAddress);
            foreach (var path in (string[])[logo, onPage])
                await Eventually.GetAsync(() => visitor.StatusAsync(path), status => status == 200);
            Assert.Equal(503, await visitor.StatusAsync(await UploadAsync(3)));
        }

        await WithAsync<ShopStore>(store => store.TrySaveAsync(shop with { Logo = null }, 1, _ => { }, default));
        await WithAsync<PageStore>(store => store.SaveAsync(1, 1, null, _ => { }, default));
        await WaitForStatusAsync(404, logo, onPage);
    }

    [Fact]
    public async Task Pictures_follow_a_new_address_of_the_shop()
    {
        const string Old = "http://localhost:5000";
        const string New = "https://shop.example";
        var (first, further, ofDeleted) = (await UploadAsync(1), await UploadAsync(2), await UploadAsync(3));
        var foreign = $"https://other.example/pictures/{new string('a', 32)}.webp";
        var id = await AddAsync(new("Vase", Old + first) { Display = new() { Gallery = new([further, foreign]) } });
        var deleted = await AddAsync(new("Jug", Old + ofDeleted));
        await WithAsync<ProductStore>(store => store.DeleteAsync(deleted, null, "test", default));

        await using var moved = AdminApp.Start(_scenario.AdminDatabase, _scenario.Broker, ("Storefront:Address", New + "/"));

        using var shop = _main.NewClient();
        await Eventually.GetAsync(
            () => shop.GetFromJsonAsync<JsonArray>("/flask/api/products"),
            products => products is [var product] && (string?)product!["image"] == New + first
        );
        await WithAsync<ProductBatches>(batches => batches.RestoreAsync([deleted], "test", default));
        await using var db = _scenario.OpenAdmin();
        var products = await db.Products.OrderBy(product => product.Id).ToListAsync();
        Assert.Equal([New + first, New + further, foreign, New + ofDeleted], products.SelectMany(product => product.Content.GetPictures()));
        Assert.Equal(1, await db.ProductHistory.CountAsync(entry => entry.ProductId == id));
    }

    private async Task AssertPrivateAsync(string path)
    {
        using var cache = _main.NewClient();
        cache.DefaultRequestHeaders.IfNoneMatch.ParseAdd($"\"{Path.GetFileName(path)}\"");
        using var revalidated = await cache.GetAsync(path);
        Assert.Equal(HttpStatusCode.NotFound, revalidated.StatusCode);

        using var client = _admin.NewClient();
        client.DefaultRequestHeaders.Authorization = new("Bearer", await _admin.CreateTokenAsync("products:read"));
        using var served = await client.GetAsync(path);
        Assert.Equal((HttpStatusCode.OK, true), (served.StatusCode, served.Headers.CacheControl?.Private));

        using var stranger = _admin.NewVisitor();
        Assert.Equal(302, await stranger.StatusAsync("/admin" + path));
    }

    private async Task WaitForStatusAsync(int expected, params string[] paths)
    {
        foreach (var service in (Uri[])[_admin.ClientOptions.BaseAddress, _main.ClientOptions.BaseAddress])
        {
            using var visitor = new Visitor(service);
            foreach (var path in paths)
                await Eventually.GetAsync(() => visitor.StatusAsync(path), status => status == expected);
        }
    }

    private async Task<string> UploadAsync(int seed)
    {
        await using var scope = _admin.Services.CreateAsyncScope();
        var uploads = scope.ServiceProvider.GetRequiredService<PictureUploads>();
        return uploads.GetAddress((await uploads.SaveAsync(new MemoryStream(TestPictures.Png(20, 10, seed)), null, "test", default)).Name);
    }

    private async Task<int> AddAsync(ProductContent content)
    {
        await using var scope = _admin.Services.CreateAsyncScope();
        return (await scope.ServiceProvider.GetRequiredService<ProductStore>().CreateAsync(content, 0, "test", default)).Id;
    }

    private async Task WithAsync<T>(Func<T, Task> change)
        where T : notnull
    {
        await using var scope = _admin.Services.CreateAsyncScope();
        await change(scope.ServiceProvider.GetRequiredService<T>());
    }
}
