using Admin.Application.Pictures;
using NetVips;

namespace ProductPlatform.SystemTests.Pictures;

/// <summary>Tests photos with very many pixels.</summary>
public sealed class LargePhotoTests : IDisposable
{
    private readonly PictureConverter _converter = new();

    public void Dispose() => _converter.Dispose();

    [Theory]
    [InlineData(".png", 8192, 6144)]
    [InlineData(".jpg", 16384, 12288)]
    public async Task Photos_that_are_sold_as_50_and_200_megapixels_are_converted(string format, int width, int height)
    {
        using var photo = Image.Black(width, height);

        var picture = await ConvertAsync(photo.WriteToBuffer(format));

        using var medium = Image.NewFromBuffer(picture.Medium);
        Assert.Equal((1600, 1200, 800, 600), (picture.Width, picture.Height, medium.Width, medium.Height));
    }

    private Task<ConvertedPicture> ConvertAsync(byte[] file) => _converter.ConvertAsync(new MemoryStream(file), CancellationToken.None);
}
