using System.Net;
using Admin.Application.Pictures.Downloads;
using Admin.Data;
using Admin.Data.Pictures;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Transactions;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Pictures;

/// <summary>Tests "Copy pictures to this shop". Each test has its own database, because every Admin.Api works on all orders.</summary>
[Trait("Category", "BothServers")]
public sealed class CopyTests : IAsyncLifetime
{
    private const string Copies = "/admin/products/copies";

    private readonly DashboardFixture _dashboard = new();
    private PictureHost _host = null!;
    private Visitor _staff = null!;

    private DownloadOptions Copying => _dashboard.App.Services.GetRequiredService<IOptions<DownloadOptions>>().Value;

    public async Task InitializeAsync()
    {
        _host = await PictureHost.StartAsync();
        await _dashboard.InitializeAsync();
        Copying.AllowedHosts = "localhost";
        _staff = await _dashboard.VisitAsSuperuserAsync();
    }

    public async Task DisposeAsync()
    {
        Copying.AllowedHosts = new DownloadOptions().AllowedHosts;
        _staff.Dispose();
        await _dashboard.DisposeAsync();
        await _host.DisposeAsync();
    }

    [Fact]
    public async Task An_import_copies_all_pictures_and_a_second_one_keeps_the_copies()
    {
        var file = $"""
            Handle,Title,Image Src
            mug,Mug,{_host.GetAddress("1.png")}
            mug,,{_host.GetAddress("redirect?to=/2.png")}
            mug,,{_host.GetAddress("3.png")}
            """;
        var preview = await ImportSteps.PreviewAsync(_staff, file);
        Assert.Contains("3 pictures are on another site.", preview, StringComparison.Ordinal);

        using var response = await _staff.PostAsync(
            ImportSteps.Import,
            ("previewed", ImportSteps.Previewed(preview)),
            ("apply", "true"),
            ("copy", "true")
        );

        Assert.Equal(Copies, response.Headers.Location!.OriginalString);
        Assert.Contains("3 of 3 pictures copied", await WaitForResultAsync(), StringComparison.Ordinal);
        var pictures = (await ReadAsync("Mug")).GetPictures().ToList();
        Assert.Equal(3, pictures.Select(PictureName.FromAddress).OfType<string>().Distinct().Count());
        Assert.Contains("1 unchanged", await ImportSteps.PreviewAsync(_staff, file), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_later_order_downloads_the_picture_again()
    {
        foreach (var title in (string[])["Cup", "Saucer"])
        {
            await OrderAsync(await AddAsync(title, _host.GetAddress("1.png")));
            await Eventually.GetAsync(() => ReadAsync(title), product => PictureName.FromAddress(product.Image) is not null);
        }

        Assert.Equal(2, _host.Downloads);
    }

    [Fact]
    public async Task Each_failure_is_listed_with_its_reason_and_keeps_the_address()
    {
        Dictionary<string, string> reasons = new()
        {
            [_host.GetAddress("4.png", "127.0.0.1")] = "The address isn’t public.",
            [_host.GetAddress("redirect?to=" + _host.GetAddress("5.png", "127.0.0.1"))] = "The address isn’t public.",
            [_host.GetAddress("redirect?to=ftp://localhost/6.png")] = "The site redirects too often, or to something other",
            [_host.GetAddress("loop")] = "The site redirects too often",
            [_host.GetAddress("missing")] = "The site no longer has this picture.",
            [_host.GetAddress("private")] = "The site refuses the download.",
            [_host.GetAddress("page")] = "This file isn’t a picture.",
            [_host.GetAddress("endless")] = "This picture is larger than 64 MB.",
        };

        await OrderAsync(await AddAsync("Vase", [.. reasons.Keys]));

        var rows = (await WaitForResultAsync()).Split("<tr>");
        Assert.All(reasons, failure =>
            Assert.Contains(
                failure.Value,
                rows.Single(row => row.Contains($">{failure.Key}<", StringComparison.Ordinal)),
                StringComparison.Ordinal
            )
        );
        Assert.Equal(reasons.Keys, (await ReadAsync("Vase")).GetPictures());
        Assert.Equal(0, _host.Downloads);
    }

    [Fact]
    public async Task A_picture_that_someone_changes_during_the_download_stays()
    {
        var id = await AddAsync("Bowl", _host.GetAddress("held/7.png"));
        await OrderAsync(id);
        await _host.Requested.Task;

        await _dashboard.WithAsync(services =>
            services
                .GetRequiredService<ProductStore>()
                .UpdateAsync(id, new(content => content with { Image = "/mine" }, "ann"), null, default)
        );
        _host.Released.SetResult();

        Assert.Contains("The product no longer has this picture.", await WaitForResultAsync(), StringComparison.Ordinal);
        Assert.Equal("/mine", (await ReadAsync("Bowl")).Image);
    }

    [Fact]
    public async Task The_order_of_a_killed_process_is_finished_after_its_lease()
    {
        var id = await AddAsync("Plate", _host.GetAddress("8.png"));
        await _dashboard.WithAsync(async services =>
        {
            // The running service sees the order only after the commit, when it is already taken.
            var db = services.GetRequiredService<AdminDbContext>();
            var past = new FakeTimeProvider(DateTimeOffset.UtcNow - PendingDownloads.Lease);
            var killed = new PendingDownloads(db, past);
            await db.InTransactionAsync(
                async token =>
                {
                    var now = past.GetUtcNow().UtcDateTime;
                    db.PictureCopies.Add(
                        new()
                        {
                            ProductId = id,
                            Address = _host.GetAddress("8.png"),
                            Actor = "ann",
                            CreatedAt = now,
                            DueAt = now,
                        }
                    );
                    await db.SaveChangesAsync(token);
                    Assert.Single(await killed.TakeAsync(3, token));
                    Assert.Empty(await killed.TakeAsync(3, token));
                    return true;
                },
                default
            );
        });

        await using var restarted = _dashboard.Start(("PictureCopies:AllowedHosts", "localhost"));

        Assert.Contains("1 of 1 pictures copied", await WaitForResultAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_download_has_a_deadline()
    {
        using var downloader = new PictureDownloader(
            Options.Create(new DownloadOptions { AllowedHosts = "127.0.0.0/8", Timeout = TimeSpan.FromSeconds(1) })
        );

        var failure = await Assert.ThrowsAsync<DownloadException>(() =>
            downloader.DownloadAsync(new Uri(_host.GetAddress("held/9.png")), Stream.Null, default)
        );

        Assert.Equal(DownloadFault.TimedOut, failure.Fault);
    }

    private async Task OrderAsync(int id) => Assert.Equal(302, await _staff.PostStatusAsync(Copies, ("id", $"{id}")));

    private async Task<string> WaitForResultAsync()
    {
        var page = "";
        await Eventually.IsTrueAsync(
            async () => (page = await _staff.ReadAsync(Copies)).Contains("Copying has finished.", StringComparison.Ordinal),
            "copying has finished"
        );
        return WebUtility.HtmlDecode(page);
    }

    private async Task<int> AddAsync(string title, params string[] pictures)
    {
        var content = new ProductContent(title, pictures[0]) { Display = new() { Gallery = new(pictures.Skip(1)) } };
        await _dashboard.WithAsync(services => services.GetRequiredService<ProductStore>().CreateAsync(content, 0, "seed", default));
        return await _dashboard.QueryAsync(db =>
            db.Products.Where(product => product.Title == title).Select(product => product.Id).SingleAsync()
        );
    }

    private async Task<ProductContent> ReadAsync(string title) =>
        (await _dashboard.QueryAsync(db => db.Products.SingleAsync(product => product.Title == title))).Content;
}
