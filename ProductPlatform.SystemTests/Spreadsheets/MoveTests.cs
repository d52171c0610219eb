using Admin.Application.Pictures;
using Admin.Application.Pictures.Downloads;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using ProductPlatform.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Spreadsheets;

/// <summary>Moves products from one installation to another with the export.</summary>
public sealed class MoveTests : IAsyncLifetime
{
    private readonly CatalogueFixture _first = new();
    private readonly CatalogueFixture _second = new();

    public Task InitializeAsync() => Task.WhenAll(_first.InitializeAsync(), _second.InitializeAsync());

    public Task DisposeAsync() => Task.WhenAll(_first.DisposeAsync(), _second.DisposeAsync());

    [Fact]
    public async Task The_products_arrive_in_their_order_with_their_photos_and_only_once()
    {
        await using var running = await _first.Dashboard.StartProcessAsync(
            (PictureFolder.Setting.Replace(":", "__"), PictureFolder.For(_first.Dashboard.Broker))
        );
        using var settings = new SecondShopSettings(_second.Dashboard.App.Services);
        foreach (var seed in (int[])[1, 2, 3])
        {
            await _first.AddAsync(
                ("title", "Untitled"),
                ("price", $"{seed}"),
                ("image", running.Url.TrimEnd('/') + await UploadAsync(seed))
            );
        }

        var own = await _second.AddAsync(("title", "Untitled"), ("price", "9"));
        var file = await ExportAsync();

        var preview = await ImportSteps.PreviewAsync(_second.Staff, file);
        using var imported = await _second.Staff.PostAsync(
            ImportSteps.Import,
            ("previewed", ImportSteps.Previewed(preview)),
            ("ids", "foreign"),
            ("apply", "true"),
            ("copy", "true")
        );

        await Eventually.IsTrueAsync(
            async () =>
                (await ReadAsync()).Count(product => product.Image.StartsWith(SecondShopSettings.Address, StringComparison.Ordinal)) == 3,
            "the second shop has copied the photos"
        );
        var products = await ReadAsync();
        Assert.Equal([9, 1, 2, 3], products.Select(product => product.Price));
        Assert.Equal(own.Content, products[0].Content);
        var again = await ImportSteps.PreviewAsync(_second.Staff, file);
        Assert.Equal(["3 unchanged"], PageForm.ReadTexts(again, "#import .badge"));
    }

    [Fact]
    public async Task Each_photo_that_only_the_first_shop_has_is_named()
    {
        string[] photos = [await UploadAsync(4), await UploadAsync(5), await UploadAsync(6)];
        await _first.AddAsync(("title", "Thaw"), ("image", photos[0]), ("gallery", string.Join('\n', photos[1..])));

        var preview = await ImportSteps.PreviewAsync(_second.Staff, await ExportAsync());

        Assert.All(photos, photo => Assert.Contains($"The photo {Path.GetFileName(photo)} is missing", preview, StringComparison.Ordinal));
        Assert.DoesNotContain("is missing", await ImportSteps.PreviewAsync(_first.Staff, await ExportAsync()), StringComparison.Ordinal);
    }

    private Task<byte[]> ExportAsync() => _first.Staff.Http.GetByteArrayAsync("/admin/products/export?format=csv&columns=all");

    private Task<List<Product>> ReadAsync() => _second.Dashboard.QueryAsync(db => db.Products.OrderBy(product => product.Id).ToListAsync());

    private async Task<string> UploadAsync(int seed)
    {
        using var file = new MemoryStream(TestPictures.Png(300, 200, seed));
        await using var scope = _first.Dashboard.App.Services.CreateAsyncScope();
        var picture = await scope.ServiceProvider.GetRequiredService<PictureUploads>().SaveAsync(file, fileName: null, "seed", default);
        return $"{PictureName.Path}/{PictureName.LargeFile(picture.Name)}";
    }

    /// <summary>Gives a shared host an address, and lets it copy from loopback, until it is disposed.</summary>
    private sealed class SecondShopSettings : IDisposable
    {
        internal const string Address = "https://second.example";

        private readonly DownloadOptions _copying;
        private readonly StorefrontOptions _shop;

        internal SecondShopSettings(IServiceProvider services)
        {
            _copying = services.GetRequiredService<IOptions<DownloadOptions>>().Value;
            _shop = services.GetRequiredService<IOptions<StorefrontOptions>>().Value;
            _copying.AllowedHosts = "localhost,127.0.0.1";
            _shop.Address = Address;
        }

        public void Dispose()
        {
            _copying.AllowedHosts = new DownloadOptions().AllowedHosts;
            _shop.Address = null;
        }
    }
}
