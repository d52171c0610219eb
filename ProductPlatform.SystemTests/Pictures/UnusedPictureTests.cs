using System.Net;
using Admin.Application.Pictures;
using Admin.Data;
using Admin.Data.Pictures;
using Admin.Data.Products;
using Admin.Data.Retention;
using Admin.Data.Shop;
using Admin.Worker.Pictures;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.Catalogue;
using ProductPlatform.Pictures;

namespace ProductPlatform.SystemTests.Pictures;

/// <summary>Tests the clean-up of pictures that nothing uses.</summary>
[Trait("Category", "BothServers")]
public sealed class UnusedPictureTests : IAsyncLifetime, IClassFixture<AdminApiFixture>
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("pictures-");
    private readonly AdminApp _app;
    private readonly HttpClient _http;

    public UnusedPictureTests(AdminApiFixture admin)
    {
        _app = admin.Start(("Pictures:Folder", _folder.FullName));
        _http = _app.NewClient();
    }

    /// <summary>With a token, the API serves every stored picture.</summary>
    public async Task InitializeAsync() =>
        _http.DefaultRequestHeaders.Authorization = new("Bearer", await _app.CreateTokenAsync("products:read"));

    public async Task DisposeAsync()
    {
        _http.Dispose();
        await _app.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task Only_pictures_that_nothing_uses_are_deleted()
    {
        var used = await UploadAsync(1);
        var earlier = await UploadAsync(2);
        var unused = await UploadAsync(3);
        await using var scope = _app.Services.CreateAsyncScope();
        var products = scope.ServiceProvider.GetRequiredService<ProductStore>();
        await products.CreateAsync(new("Chair", used), 0, "test", CancellationToken.None);
        var changed = await products.CreateAsync(new("Table", earlier), 0, "test", CancellationToken.None);
        await products.UpdateAsync(changed.Id, new(_ => new("Table", "/pictures/lamp.svg"), "test"), null, CancellationToken.None);

        var logo = await UploadAsync(77);
        var shop = scope.ServiceProvider.GetRequiredService<ShopStore>();
        string[] front = [await UploadAsync(78), await UploadAsync(79), await UploadAsync(80)];
        await shop.TrySaveAsync(
            new("Oak", "EUR")
            {
                Logo = new(PictureName.FromAddress(logo)!, 20, 10),
                OpeningPicture = new(PictureName.FromAddress(front[0])!, 20, 10),
            },
            0,
            _ => { },
            default
        );
        var pages = scope.ServiceProvider.GetRequiredService<PageStore>();
        await pages.SaveAsync(null, 0, new("deleted", "Deleted", $"![]({front[1]})"), _ => { }, default);
        Assert.Equal(PageOutcome.Saved, await pages.SaveAsync(1, 1, null, _ => { }, default));
        await pages.SaveAsync(null, 0, new("kiln", "Kiln", $"![]({front[2]}#20x10)"), _ => { }, default);

        Assert.Equal(0, await DeleteUnusedAsync(TimeSpan.FromDays(29)));
        Assert.NotEqual(0, await DeleteUnusedAsync(TimeSpan.FromDays(31)));

        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(used));
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(earlier));
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(logo));
        Assert.All(await Task.WhenAll(front.Select(GetStatusAsync)), status => Assert.Equal(HttpStatusCode.OK, status));
        Assert.Equal(HttpStatusCode.NotFound, await GetStatusAsync(unused));
        Assert.Empty(_folder.GetFiles(PictureName.FromAddress(unused) + "*"));
        Assert.Equal(unused, await UploadAsync(3));
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(unused));
    }

    [Fact]
    public async Task A_picture_of_a_gallery_is_kept_while_its_product_or_the_history_has_it()
    {
        var picture = await UploadAsync(5);
        await using var scope = _app.Services.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<AdminDbContext>();
        var products = scope.ServiceProvider.GetRequiredService<ProductStore>();
        var product = await products.CreateAsync(new("Jug", "/i") { Display = new() { Gallery = new([picture]) } }, 0, "test", default);

        await scope.ServiceProvider.GetRequiredService<PictureAddresses>().UpdateAsync("https://moved.example", true, default);
        var moved = await db.Products.AsNoTracking().SingleAsync(row => row.Id == product.Id);
        Assert.Equal([$"https://moved.example/pictures/{PictureName.FromAddress(picture)}.webp"], moved.Content.Display.Gallery);

        await products.DeleteAsync(product.Id, null, "test", default);
        await DeleteUnusedAsync(TimeSpan.FromDays(31));
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(picture));

        await db.ProductHistory.Where(entry => entry.ProductId == product.Id).ExecuteDeleteAsync();
        await DeleteUnusedAsync(TimeSpan.FromDays(62));
        Assert.Equal(HttpStatusCode.NotFound, await GetStatusAsync(picture));
    }

    [Fact]
    public async Task A_picture_that_is_uploaded_after_a_gallery_has_got_its_address_is_kept_and_moved()
    {
        var picture = await UploadAsync(6);
        await DeleteUnusedAsync(TimeSpan.FromDays(31));
        Assert.Equal(HttpStatusCode.NotFound, await GetStatusAsync(picture));
        await using var scope = _app.Services.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<AdminDbContext>();
        var products = scope.ServiceProvider.GetRequiredService<ProductStore>();
        var product = await products.CreateAsync(new("Pot", "/i") { Display = new() { Gallery = new([picture]) } }, 0, "test", default);
        await UploadAsync(6);

        await scope.ServiceProvider.GetRequiredService<PictureAddresses>().UpdateAsync("https://moved.example", true, default);
        await DeleteUnusedAsync(TimeSpan.FromDays(31));

        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(picture));
        var moved = await db.Products.AsNoTracking().SingleAsync(row => row.Id == product.Id);
        Assert.StartsWith("https://moved.example/", Assert.Single(moved.Content.Display.Gallery), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_picture_is_kept_if_a_product_gets_it_during_the_clean_up()
    {
        var image = await UploadAsync(4);
        var name = PictureName.FromAddress(image)!;
        var oldest = DateTime.UtcNow;
        await using var cleaning = _app.Services.CreateAsyncScope();
        await using var writing = _app.Services.CreateAsyncScope();
        var pictures = cleaning.ServiceProvider.GetRequiredService<StoredPictures>();
        var importer = writing.ServiceProvider.GetRequiredService<ProductImporter>();
        Assert.Contains(name, await pictures.FindUnusedAsync(oldest, CancellationToken.None));
        Task<bool> deletion = null!;

        // The deletion starts before the commit of the product.
        await importer.ImportAsync([new ImportedProduct(null, new("Stool", image), 0)], "test", CancellationToken.None, _ =>
            deletion = pictures.DeleteUnusedAsync(name, oldest, _ => Task.CompletedTask, CancellationToken.None)
        );

        Assert.False(await deletion);
        Assert.Contains(await pictures.ListAsync(0, 100, CancellationToken.None), picture => picture.Name == name);
    }

    private async Task<int> DeleteUnusedAsync(TimeSpan later)
    {
        using var worker = new UnusedPictures(
            _app.Services,
            _app.Services.GetRequiredService<IPictureStorage>(),
            Options.Create(new RetentionOptions()),
            new FakeTimeProvider(DateTimeOffset.UtcNow + later),
            NullLogger<UnusedPictures>.Instance
        );
        return await worker.RunOnceAsync(CancellationToken.None);
    }

    private async Task<HttpStatusCode> GetStatusAsync(string image)
    {
        using var response = await _http.GetAsync(image);
        return response.StatusCode;
    }

    private async Task<string> UploadAsync(int seed)
    {
        await using var scope = _app.Services.CreateAsyncScope();
        var uploads = scope.ServiceProvider.GetRequiredService<PictureUploads>();
        return uploads.GetAddress((await uploads.SaveAsync(new MemoryStream(TestPictures.Png(20, 10, seed)), null, "test", default)).Name);
    }
}
