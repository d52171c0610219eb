using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using ProductPlatform.Catalogue;
using ProductPlatform.Pictures;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Pictures;

/// <summary>Tests both implementations of the picture storage.</summary>
public sealed class StorageTests
{
    private const string File = "0123456789abcdef0123456789abcdef.webp";

    [Fact]
    public async Task A_folder_stores_pictures()
    {
        var parent = Directory.CreateTempSubdirectory("pictures-");
        try
        {
            await AssertStoresAsync(("Folder", Path.Combine(parent.FullName, "new")));
            Assert.Empty(Directory.GetFiles(Path.Combine(parent.FullName, "new")));
        }
        finally
        {
            parent.Delete(recursive: true);
        }
    }

    [Fact]
    public async Task A_bucket_stores_pictures()
    {
        await using var server = await BucketServer.StartAsync();
        await AssertStoresAsync(("Bucket", "shop"), ("Endpoint", server.Address), ("AccessKey", "key"), ("SecretKey", "secret"));
        Assert.Empty(server.Objects);
    }

    [Fact]
    public void Only_hashes_are_names_of_uploaded_pictures()
    {
        Assert.Equal(File[..32], PictureName.FromAddress($"https://shop.example/pictures/{File}"));
        Assert.Equal(File[..32], PictureName.FromAddress($"/pictures/{File[..32]}-small.webp"));
        Assert.Null(PictureName.FromAddress("/pictures/mug.svg"));
        Assert.Null(PictureName.FromAddress($"/pictures/{File[1..]}"));
        Assert.Null(PictureName.FromAddress($"/pictures/{File.ToUpperInvariant()}"));
        Assert.Null(PictureName.FromAddress(null));
    }

    private static async Task AssertStoresAsync(params (string Key, string Value)[] settings)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration.AddInMemoryCollection(
            settings.Select(setting => KeyValuePair.Create($"Pictures:{setting.Key}", (string?)setting.Value))
        );
        builder.AddPictureStorage();
        using var host = builder.Build();
        var storage = host.Services.GetRequiredService<IPictureStorage>();
        var content = new byte[100_000];
        Random.Shared.NextBytes(content);

        // Beside other tests, the first request of the AWS SDK in this process can take longer than the storage's deadline.
        await Eventually.GetAsync(
            () => Record.ExceptionAsync(() => storage.OpenAsync(File, CancellationToken.None)),
            failure => failure is null
        );

        Assert.Null(await storage.OpenAsync(File, CancellationToken.None));
        await storage.DeleteAsync(File, CancellationToken.None);
        await storage.SaveAsync(File, content, CancellationToken.None);
        await storage.SaveAsync(File, content, CancellationToken.None);

        await using (var stream = (await storage.OpenAsync(File, CancellationToken.None))!)
        {
            var stored = new byte[stream.Length];
            await stream.ReadExactlyAsync(stored);
            Assert.Equal(content, stored);
        }

        await storage.DeleteAsync(File, CancellationToken.None);
        Assert.Null(await storage.OpenAsync(File, CancellationToken.None));
    }
}
