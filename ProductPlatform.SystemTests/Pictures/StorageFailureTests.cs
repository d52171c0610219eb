using Admin.Application.Pictures;
using Admin.Data.Products;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Options;
using ProductPlatform.Pictures;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Pictures;

/// <summary>Tests pictures and uploads while the bucket or a folder fails.</summary>
public sealed class StorageFailureTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private const string Picture = "0123456789abcdef0123456789abcdef.webp";

    /// <summary>The faults of a bucket, by the cause that the log must name.</summary>
    private static readonly Dictionary<string, RequestDelegate> Faults = new()
    {
        ["NoSuchBucket"] = context => BucketServer.RefuseAsync(context.Response, 404, "NoSuchBucket"),
        ["SlowDown"] = context => BucketServer.RefuseAsync(context.Response, 503, "SlowDown"),
        ["No complete response"] = async context =>
        {
            context.Response.ContentLength = 100;
            await context.Response.WriteAsync("RIFF");
            await Task.Delay(Timeout.Infinite, context.RequestAborted);
        },
    };

    public static TheoryData<string> Causes => [.. Faults.Keys];

    [Theory]
    [MemberData(nameof(Causes))]
    public async Task A_failing_bucket_gives_503_a_log_entry_and_degraded_health(string cause)
    {
        await using var bucket = await BucketServer.StartAsync();
        await using var app = Start(bucket);
        var log = app.CollectLog();
        using var visitor = app.NewVisitor();
        await dashboard.WithAsync(services =>
            services.GetRequiredService<ProductStore>().CreateAsync(new("Vase", $"/pictures/{Picture}"), 0, "test", default)
        );
        bucket.Fault = Faults[cause];

        Assert.Equal(503, await visitor.StatusAsync($"/pictures/{Picture}"));

        Assert.Matches($"bucket 'shop'.*{cause}", log.All());
        await app.WaitForHealthAsync("pictures", HealthStatus.Degraded);
        visitor.Http.DefaultRequestHeaders.IfNoneMatch.ParseAdd($"\"{Picture}\"");
        Assert.Equal(304, await visitor.StatusAsync($"/pictures/{Picture}"));
        bucket.Fault = null;
        await app.WaitForHealthAsync("pictures", HealthStatus.Healthy);
    }

    [Fact]
    public async Task A_temporary_error_is_retried_and_a_missing_file_counts_as_deleted()
    {
        await using var bucket = await BucketServer.StartAsync();
        await using var app = Start(bucket);
        var storage = app.Services.GetRequiredService<IPictureStorage>();
        // The first write compiles the SDK's code, which would use up the time for the retry.
        await Eventually.GetAsync(() => Record.ExceptionAsync(() => storage.SaveAsync(Picture, [0], default)), failure => failure is null);
        bucket.Objects.Clear();
        bucket.Fault = context =>
        {
            bucket.Fault = null;
            return Faults["SlowDown"](context);
        };

        await storage.SaveAsync(Picture, [1], CancellationToken.None);
        Assert.Single(bucket.Objects);

        bucket.Fault = context => BucketServer.RefuseAsync(context.Response, 404, "NoSuchKey");
        Assert.Null(await Record.ExceptionAsync(() => storage.DeleteAsync("missing", CancellationToken.None)));
    }

    [Fact]
    public async Task A_full_storage_keeps_nothing_of_a_refused_photo_and_is_degraded_until_it_has_room()
    {
        await using var bucket = await BucketServer.StartAsync();
        await using var app = Start(bucket);
        await using var scope = app.Services.CreateAsyncScope();
        var uploads = scope.ServiceProvider.GetRequiredService<PictureUploads>();
        var stored = TestPictures.CameraJpeg(1600, 1200);
        await Eventually.GetAsync(() => Record.ExceptionAsync(() => SaveAsync(stored)), failure => failure is null);
        await app.WaitForHealthAsync("pictures", HealthStatus.Healthy);
        var files = bucket.Objects.Keys.Order().ToList();
        bucket.MaxObjectBytes = bucket.Objects.Values.Max(file => file.Length) / 2;

        foreach (var photo in (byte[][])[TestPictures.CameraJpeg(1600, 1202), stored])
            Assert.Equal(PictureFault.StorageFull, (await Assert.ThrowsAsync<PictureException>(() => SaveAsync(photo))).Fault);

        Assert.Equal(files, bucket.Objects.Keys.Order());
        await app.WaitForHealthAsync("pictures", HealthStatus.Degraded);
        bucket.MaxObjectBytes = int.MaxValue;
        await app.WaitForHealthAsync("pictures", HealthStatus.Healthy);

        Task SaveAsync(byte[] photo) => uploads.SaveAsync(new MemoryStream(photo), null, "test", default);
    }

    [Fact]
    public async Task A_folder_that_takes_no_uploads_degrades_health_until_it_does()
    {
        var blocked = Path.GetTempFileName();
        await using var app = dashboard.Start(("Pictures:Folder", blocked));
        using var visitor = app.NewVisitor();

        Assert.Equal(503, await UploadAsync(visitor, "/api/pictures", TestPictures.Png(20, 10, 1)));

        await app.WaitForHealthAsync("pictures", HealthStatus.Degraded);
        File.Delete(blocked);
        await app.WaitForHealthAsync("pictures", HealthStatus.Healthy);
        Directory.Delete(blocked);
    }

    [Fact]
    public async Task A_folder_that_disappears_degrades_health_until_it_returns()
    {
        var folder = Directory.CreateTempSubdirectory("productplatform-pictures-");
        await using var app = dashboard.Start(("Pictures:Folder", folder.FullName));
        await app.WaitForHealthAsync("pictures", HealthStatus.Healthy);

        folder.Delete();

        await app.WaitForHealthAsync("pictures", HealthStatus.Degraded);
        folder.Create();
        await app.WaitForHealthAsync("pictures", HealthStatus.Healthy);
        folder.Delete();
    }

    [Fact]
    public async Task Empty_settings_count_as_unset()
    {
        await using var app = dashboard.Start(
            ("Pictures:AccessKey", ""),
            ("Pictures:SecretKey", ""),
            ("Pictures:Endpoint", ""),
            ("Pictures:Region", "")
        );

        var options = app.Services.GetRequiredService<IOptions<PictureOptions>>().Value;

        Assert.All([options.AccessKey, options.SecretKey, options.Endpoint, options.Region], Assert.Null);
    }

    [Fact]
    public async Task Without_a_usable_temporary_folder_uploads_get_503()
    {
        await using var process = await dashboard.StartProcessAsync(
            ("ASPNETCORE_TEMP", Path.Combine(Path.GetTempPath(), $"{Guid.NewGuid()}"))
        );
        var user = await dashboard.AddUserAsync(added => added.IsSuperuser = true);
        using var visitor = new Visitor(new Uri(process.Url));
        await visitor.SignInAsync(user.UserName!, TestPassword.Text);

        foreach (var path in (string[])["/api/pictures", "/admin/products/add", "/admin/products/import"])
            Assert.Equal(503, await UploadAsync(visitor, path, new byte[100_000]));
    }

    private static async Task<int> UploadAsync(Visitor visitor, string path, byte[] file)
    {
        using var form = new MultipartFormDataContent
        {
            { new StringContent(await visitor.TokenAsync()), "__RequestVerificationToken" },
            { new ByteArrayContent(file), "file", "photo.png" },
        };
        using var response = await visitor.Http.PostAsync(path, form);
        return (int)response.StatusCode;
    }

    private AdminApp Start(BucketServer bucket) =>
        dashboard.Start(
            ("Pictures:Bucket", "shop"),
            ("Pictures:Endpoint", bucket.Address),
            ("Pictures:AccessKey", "key"),
            ("Pictures:SecretKey", "secret")
        );
}
