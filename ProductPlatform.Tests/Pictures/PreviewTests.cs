using System.Net.Http.Headers;
using Admin.Application.Pictures;
using Admin.Data;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NetVips;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Tests.Pictures;

/// <summary>Tests the JPEG files for link previews.</summary>
public sealed class PreviewTests(AdminApiFixture admin) : IDisposable, IClassFixture<AdminApiFixture>
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("pictures-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task The_preview_of_a_fine_texture_is_small_enough_for_messengers()
    {
        using var noise = Image.Gaussnoise(1200, 1200, sigma: 90, mean: 128, seed: 1);
        using var grey = noise.Cast(Enums.BandFormat.Uchar);

        var preview = await ConvertAsync(grey.PngsaveBuffer(compression: 0));

        Assert.InRange(preview.Length, 1, 600_000);
    }

    [Fact]
    public async Task Transparent_parts_become_white()
    {
        using var transparent = Image.Black(20, 20, bands: 4).Copy(interpretation: Enums.Interpretation.Srgb);

        using var preview = Image.JpegloadBuffer(await ConvertAsync(transparent.PngsaveBuffer()));

        Assert.Equal([255, 255, 255], preview[10, 10]);
    }

    [Fact]
    public async Task A_migrated_picture_without_a_preview_gets_one_and_is_shown_as_WebP_until_then()
    {
        await using var app = admin.Start(("Pictures:Folder", _folder.FullName));
        using var http = app.NewClient();
        using var photo = new ByteArrayContent(TestPictures.TurnedJpeg());
        photo.Headers.ContentType = new MediaTypeHeaderValue("image/jpeg");
        using var upload = await http.PostAsync("/api/pictures", photo);
        var file = PictureName.PreviewFile(PictureName.FromAddress(upload.Headers.Location!.OriginalString)!);
        File.Delete(Path.Combine(_folder.FullName, file));
        using var follower = new HttpClient { BaseAddress = http.BaseAddress };
        using var before = await follower.GetAsync($"/pictures/{file}");
        Assert.Equal("image/webp", before.Content.Headers.ContentType?.MediaType);

        var previews = app.Services.GetServices<IHostedService>().OfType<MissingPreviews>().Single();
        Assert.Equal(0, await previews.RunOnceAsync(CancellationToken.None));
        await using var scope = app.Services.CreateAsyncScope();
        var pictures = scope.ServiceProvider.GetRequiredService<AdminDbContext>().Pictures;
        await pictures.ExecuteUpdateAsync(set => set.SetProperty(picture => picture.MayLackPreview, true));
        Assert.Equal(1, await previews.RunOnceAsync(CancellationToken.None));
        Assert.False(await pictures.AnyAsync(picture => picture.MayLackPreview));

        using var after = await http.GetAsync($"/pictures/{file}");
        Assert.Equal("image/jpeg", after.Content.Headers.ContentType?.MediaType);
        using var preview = Image.JpegloadBuffer(await after.Content.ReadAsByteArrayAsync());
        Assert.Equal((600, 1200), (preview.Width, preview.Height));
    }

    private static async Task<byte[]> ConvertAsync(byte[] file)
    {
        using var converter = new PictureConverter();
        return (await converter.ConvertAsync(new MemoryStream(file), CancellationToken.None)).Preview;
    }
}
