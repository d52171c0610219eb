using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using Admin.Application.Pictures;
using Admin.Data.Pictures;
using Microsoft.Extensions.DependencyInjection;
using NetVips;
using ProductPlatform.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Pictures;

/// <summary>Tests the upload of pictures with the API, and their files.</summary>
public sealed class UploadTests : IAsyncLifetime, IClassFixture<AdminApiFixture>
{
    private const string Shop = "https://shop.example";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("pictures-");
    private readonly AdminApp _app;
    private readonly HttpClient _http;

    public UploadTests(AdminApiFixture admin)
    {
        _app = admin.Start(("Pictures:Folder", _folder.FullName), ("Storefront:Address", Shop + "/"));
        _http = _app.NewClient();
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        _http.Dispose();
        await _app.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task A_photo_is_turned_resized_and_stored_once_without_its_location()
    {
        var photo = TestPictures.TurnedJpeg();
        using (var original = Image.NewFromBuffer(photo))
            Assert.Contains(original.GetFields(), field => field.Contains("GPSLatitude", StringComparison.Ordinal));

        using var form = new MultipartFormDataContent { { new ByteArrayContent(photo), "file", "../../etc/chair.jpg" } };
        using var response = await _http.PostAsync("/api/pictures", form);
        var answer = await Answer.FromAsync(response);
        var path = response.Headers.Location!.OriginalString;
        var name = PictureName.FromAddress(path);

        Assert.NotNull(name);
        Assert.Equal(
            Answer.Json(
                HttpStatusCode.Created,
                $$"""{"image":"{{Shop}}{{path}}","small":"{{Shop}}/pictures/{{name}}-small.webp","width":800,"height":1600}"""
            ),
            answer
        );
        Assert.Equal(
            [$"{name}-medium.webp", $"{name}-preview.jpg", $"{name}-small.webp", $"{name}.webp"],
            _folder.GetFiles().Select(file => file.Name).Order(StringComparer.Ordinal)
        );

        using var picture = await _http.GetAsync(path);
        Assert.Equal("image/webp", picture.Content.Headers.ContentType?.ToString());
        Assert.Equal("public, max-age=31536000, s-maxage=86400, immutable", picture.Headers.GetValues("Cache-Control").Single());
        Assert.Equal("nosniff", picture.Headers.GetValues("X-Content-Type-Options").Single());
        var bytes = await picture.Content.ReadAsByteArrayAsync();
        using var large = Image.NewFromBuffer(bytes);
        Assert.Equal((800, 1600), (large.Width, large.Height));
        Assert.True(large[400, 100][0] > 200 && large[400, 1500][2] > 200);
        Assert.DoesNotContain(large.GetFields(), field => field.StartsWith("exif", StringComparison.Ordinal));
        using var small = Image.NewFromBuffer(await _http.GetByteArrayAsync($"/pictures/{name}-small.webp"));
        Assert.Equal((200, 400), (small.Width, small.Height));

        using var head = await _http.SendAsync(new HttpRequestMessage(HttpMethod.Head, path));
        Assert.Equal(bytes.Length, head.Content.Headers.ContentLength);
        using var again = new HttpRequestMessage(HttpMethod.Get, path) { Headers = { IfNoneMatch = { picture.Headers.ETag! } } };
        using var unchanged = await _http.SendAsync(again);
        Assert.Equal(HttpStatusCode.NotModified, unchanged.StatusCode);
        Assert.Equal(answer, await PostAsync(photo, "image/jpeg"));
    }

    [Theory]
    [InlineData("transparent PNG")]
    [InlineData("16-bit PNG")]
    [InlineData("GIF")]
    [InlineData("AVIF")]
    [InlineData("WebP")]
    [InlineData("CMYK JPEG")]
    public async Task Each_format_becomes_an_sRGB_picture(string format)
    {
        var answer = await PostAsync(TestPictures.Create(format), "application/octet-stream");

        using var picture = await GetPictureAsync(answer);
        Assert.Equal((600, 300, format == "transparent PNG"), (picture.Width, picture.Height, picture.HasAlpha()));
        var (red, blue) = (picture[100, 150], picture[500, 150]);
        Assert.True(red[0] > 180 && red[2] < 90, string.Join(' ', red));
        if (format != "transparent PNG")
            Assert.True(blue[2] > 110 && blue[0] < 90, string.Join(' ', blue));
    }

    [Fact]
    public async Task A_photo_of_an_iPhone_is_turned_once_and_keeps_its_colors()
    {
        using var picture = await GetPictureAsync(await PostAsync(TestPictures.TurnedHeic(), "image/heic"));

        Assert.Equal((600, 300, 3), (picture.Width, picture.Height, picture.Bands));
        var (red, blue) = (picture[100, 150], picture[500, 150]);
        Assert.True(red[0] > 245 && red[1] < 15 && red[2] < 15, string.Join(' ', red));
        Assert.True(blue[2] > 245 && blue[0] < 15 && blue[1] < 15, string.Join(' ', blue));
        Assert.DoesNotContain(picture.GetFields(), field => field.StartsWith("exif", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_photo_of_an_iPhone_that_takes_too_long_is_refused_and_the_next_one_is_read()
    {
        var photo = TestPictures.TurnedHeic();

        // The decoder can be busy with another photo, or finish this one before the calling thread runs again.
        await Eventually.GetAsync(
            () => Task.FromResult<Exception?>(Record.Exception(() => HeicFile.Read(photo, TimeSpan.Zero).Dispose())),
            refusal => refusal is PictureException { Fault: PictureFault.TooSlow }
        );

        using var picture = HeicFile.Read(photo, TimeSpan.FromMinutes(1));
        Assert.Equal((600, 300), (picture.Width, picture.Height));
    }

    [Fact]
    public async Task A_JPEG_can_be_larger_than_other_files() =>
        Assert.Equal(201, (await PostAsync([.. TestPictures.TurnedJpeg(40, 20), .. new byte[40 * 1024 * 1024]], "image/jpeg")).Status);

    [Fact]
    public async Task Other_files_are_refused_with_a_reason()
    {
        var photo = TestPictures.TurnedJpeg(400, 200);
        var heic = TestPictures.TurnedHeic();
        await AssertRefusedAsync(415, "This file is not a picture. Send a JPEG, HEIC, PNG, WebP, GIF or AVIF file.", "<svg/>"u8.ToArray());
        await AssertRefusedAsync(422, "The picture is damaged. Send another copy of it.", heic[..(heic.Length / 2)]);
        await AssertRefusedAsync(422, "The picture is damaged. Send another copy of it.", heic[..^100]);
        await AssertRefusedAsync(422, "The picture is damaged. Send another copy of it.", photo[..(photo.Length / 2)]);
        await AssertRefusedAsync(413, "The picture has more than 50 megapixels. Send a smaller one.", TestPictures.Png(8700, 6000, 1));
        await AssertRefusedAsync(413, "The picture has more than 50 megapixels. Send a smaller one.", TestPictures.LargeHeic());
        await AssertRefusedAsync(413, "The picture is too wide or too tall. Send a smaller one.", TestPictures.Png(65_536, 1, 1));
        await AssertRefusedAsync(413, "The picture is too wide or too tall. Send a smaller one.", TestPictures.Png(1, 65_536, 1));
        await AssertRefusedAsync(413, "The picture is larger than 25 MB. Send a smaller one.", new byte[(25 * 1024 * 1024) + 1]);
        await AssertRefusedAsync(413, "The picture is larger than 64 MB. Send a smaller one.", [.. photo, .. new byte[64 * 1024 * 1024]]);
        Assert.Equal(Answer.Json(HttpStatusCode.BadRequest, """{"file":["No file was submitted."]}"""), await PostAsync([], "image/png"));
        Assert.Equal(415, (await PostAsync("{}"u8.ToArray(), "application/json")).Status);
        Assert.Empty(_folder.GetFiles());
    }

    [Fact]
    public async Task A_file_name_finds_the_picture_that_was_last_uploaded_under_it()
    {
        await UploadAsAsync("vase.png", 11);
        var latest = await UploadAsAsync("Vase.PNG", 12);
        await UploadAsAsync("rose\u0301.png", 12);
        await using var scope = _app.Services.CreateAsyncScope();
        var pictures = scope.ServiceProvider.GetRequiredService<StoredPictures>();

        var found = await pictures.FindByFileNamesAsync([@"C:\photos\vase.png", "rosé.png", "rose.png"], CancellationToken.None);

        Assert.Equal(new Dictionary<string, string> { [@"C:\photos\vase.png"] = latest, ["rosé.png"] = latest }, found);

        async Task<string> UploadAsAsync(string fileName, int seed)
        {
            using var form = new MultipartFormDataContent { { new ByteArrayContent(TestPictures.Png(20, 10, seed)), "file", fileName } };
            using var response = await _http.PostAsync("/api/pictures", form);
            return PictureName.FromAddress(response.Headers.Location!.OriginalString)!;
        }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(20)]
    public async Task An_incomplete_file_is_not_served_and_another_upload_repairs_it(int length)
    {
        var image = await UploadAsync(5);
        var file = Path.Combine(_folder.FullName, Path.GetFileName(image));
        var original = await File.ReadAllBytesAsync(file);
        await File.WriteAllBytesAsync(file, original[..length]);
        Assert.Equal(HttpStatusCode.NotFound, await GetStatusAsync(image));

        await UploadAsync(5);

        Assert.Equal(original, await _http.GetByteArrayAsync(new Uri(image).AbsolutePath));
    }

    [Fact]
    public async Task A_form_without_its_closing_boundary_is_an_error_of_the_client()
    {
        var body = "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a\"\r\n\r\nabc"u8.ToArray();

        Assert.Equal(400, (await PostAsync(body, "multipart/form-data; boundary=b")).Status);
    }

    private async Task<Image> GetPictureAsync(Answer answer)
    {
        Assert.Equal(201, answer.Status);
        var path = new Uri(JsonElement.Parse(answer.Body).GetProperty("image").GetString()!).AbsolutePath;
        return Image.NewFromBuffer(await _http.GetByteArrayAsync(path));
    }

    private async Task<HttpStatusCode> GetStatusAsync(string image)
    {
        using var response = await _http.GetAsync(new Uri(image).AbsolutePath);
        return response.StatusCode;
    }

    private async Task<string> UploadAsync(int seed) =>
        JsonElement.Parse((await PostAsync(TestPictures.Png(20, 10, seed), "image/png")).Body).GetProperty("image").GetString()!;

    private async Task AssertRefusedAsync(int status, string detail, byte[] file) =>
        Assert.Equal(
            Answer.Json((HttpStatusCode)status, $$"""{"detail":"{{detail}}"}"""),
            await PostAsync(file, "application/octet-stream")
        );

    private async Task<Answer> PostAsync(byte[] file, string type)
    {
        using var content = new ByteArrayContent(file) { Headers = { ContentType = MediaTypeHeaderValue.Parse(type) } };
        using var response = await _http.PostAsync("/api/pictures", content);
        return await Answer.FromAsync(response);
    }
}
