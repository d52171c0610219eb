using Admin.Application.Pictures;
using Admin.Data;
using Admin.Data.Products;
using Admin.Data.Shop;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Catalogue;
using ProductPlatform.Fixtures.Products;
using ProductPlatform.Fixtures.Requests;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>An installation with empty databases, its own photos and a signed-in owner.</summary>
internal sealed class TestShop : IAsyncDisposable
{
    internal const string Download = "/admin/shop/download?handler=Zip";
    internal const string Import = "/admin/shop/import";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("shop-photos-");

    private TestShop(Scenario scenario, string address)
    {
        Scenario = scenario;
        Address = address;
        App = AdminApp.Start(scenario.AdminDatabase, scenario.Broker, Settings);
        Owner = App.NewVisitor();
    }

    internal Scenario Scenario { get; }
    internal string Address { get; }
    internal AdminApp App { get; }
    internal Visitor Owner { get; }
    internal string Folder => _folder.FullName;
    internal (string Key, string Value)[] Settings => [("Storefront:Address", Address), (PictureFolder.Setting, Folder)];

    internal static async Task<TestShop> StartAsync(string address)
    {
        var shop = new TestShop(await Scenario.CreateAsync(), address);
        await Staff.AddAsync(shop.Scenario, "owner");
        Assert.NotNull(await shop.Owner.SignInAsync("owner", TestPassword.Text));
        return shop;
    }

    internal async Task<T> WithAsync<TService, T>(Func<TService, Task<T>> use)
        where TService : notnull
    {
        await using var scope = App.Services.CreateAsyncScope();
        return await use(scope.ServiceProvider.GetRequiredService<TService>());
    }

    internal async Task<ShopPicture> AddPhotoAsync(int seed, int width = 60)
    {
        using var file = new MemoryStream(TestPictures.Png(width, 40, seed));
        var stored = await WithAsync((PictureUploads uploads) => uploads.SaveAsync(file, fileName: null, "owner", default));
        return new ShopPicture(stored.Name, stored.Width, stored.Height);
    }

    internal Task<Product> AddAsync(ProductContent content, bool isHidden = false, ulong likes = 0) =>
        WithAsync((ProductStore store) => store.CreateAsync(content, likes, "owner", default, isHidden));

    internal async Task SaveAsync(TextPage page, int? id = null)
    {
        var version = await WithAsync(
            (AdminDbContext db) => db.Pages.Where(row => row.Id == id).Select(row => row.Version).SingleOrDefaultAsync()
        );
        Assert.Equal(PageOutcome.Saved, await WithAsync((PageStore pages) => pages.SaveAsync(id, version, page, _ => { }, default)));
    }

    internal Task ChangeAsync(Func<ShopIdentity, ShopIdentity> change) =>
        WithAsync(
            async (ShopStore store) =>
            {
                var stored = await store.LockAsync(default);
                return await store.TrySaveAsync(change(stored.Identity), stored.Version, _ => { }, default);
            }
        );

    internal Task<ShopIdentity> ReadSettingsAsync() => WithAsync((ShopStore store) => store.ReadAsync(default));

    internal Task<List<Product>> ListProductsAsync() => WithAsync((AdminDbContext db) => db.Products.OrderBy(row => row.Id).ToListAsync());

    internal Task<Dictionary<string, string>> ListPagesAsync() =>
        WithAsync(
            (AdminDbContext db) => db.Pages.Where(page => page.Slug != null).ToDictionaryAsync(page => page.Slug!, page => page.Text!)
        );

    internal Task<byte[]> DownloadAsync() => Owner.Http.GetByteArrayAsync(Download);

    /// <summary>Sends a ZIP as a browser without JavaScript does, and returns the preview or the page with the error.</summary>
    internal async Task<string> PreviewAsync(byte[] zip) => await ContinueAsync(await PostAsync(Import, zip));

    /// <summary>Selects Continue until the photos are unpacked.</summary>
    internal async Task<string> ContinueAsync(string page)
    {
        while (PageForm.Find(page, Import, "[data-unpacking=running]") is { } next)
            page = await next.FollowAsync(Owner);

        return page;
    }

    internal async Task<string> PostAsync(string address, byte[] file, params (string Name, string Value)[] fields)
    {
        using var form = new MultipartFormDataContent
        {
            { new StringContent(await Owner.TokenAsync()), "__RequestVerificationToken" },
            { new ByteArrayContent(file), "file", "shop.zip" },
        };
        foreach (var (name, value) in fields)
            form.Add(new StringContent(value), name);

        using var answer = await Owner.Http.PostAsync(address, form);
        return answer.Headers.Location is { } next
            ? await Owner.ReadAsync(next.OriginalString)
            : await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
    }

    /// <summary>Confirms a preview, and returns the next page.</summary>
    internal Task<string> ConfirmAsync(string preview, params (string Name, string Value)[] ticks) =>
        (PageForm.Find(preview, Import, "#import") ?? throw new InvalidOperationException(ReadText(preview)))
            .With(ticks)
            .FollowAsync(Owner);

    /// <summary>Returns what the user reads.</summary>
    internal static string ReadText(string page) => PageForm.ReadTexts(page, "main").Single();

    public async ValueTask DisposeAsync()
    {
        Owner.Dispose();
        await App.DisposeAsync();
        await Scenario.DisposeAsync();
        _folder.Delete(recursive: true);
    }
}
