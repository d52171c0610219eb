using System.Buffers.Binary;
using NetVips;

namespace ProductPlatform.Fixtures.Products;

/// <summary>Creates picture files.</summary>
internal static class TestPictures
{
    /// <summary>A photo that was taken with a rotated camera. The left half of the stored picture is red, and the upper half of the
    /// displayed one.</summary>
    internal static byte[] TurnedJpeg(int width = 2000, int height = 1000)
    {
        using var image = RedAndBlue(width, height);
        using var photo = image.Mutate(mutable =>
        {
            mutable.Set(GValue.GIntType, "orientation", 6);
            mutable.Set(GValue.GStrType, "exif-ifd0-Orientation", "6");
            mutable.Set(GValue.GStrType, "exif-ifd3-GPSLatitude", "52/1 30/1 0/1");
        });
        return photo.JpegsaveBuffer(q: 90);
    }

    /// <summary>A progressive photo with noise. It is as large as that of a camera, and must be decoded as a whole.</summary>
    internal static byte[] CameraJpeg(int width, int height)
    {
        using var colors = RedAndBlue(width, height);
        using var noise = Image.Gaussnoise(width, height, sigma: 6, mean: 0, seed: 1);
        using var sum = colors + noise;
        return sum.JpegsaveBuffer(q: 92, interlace: true);
    }

    /// <summary>A photo with this file size. Like the video of a motion photo, most of it follows the end of the picture.</summary>
    internal static byte[] JpegOfMegabytes(int megabytes)
    {
        var file = new byte[megabytes * 1024 * 1024];
        TurnedJpeg(200, 100).CopyTo(file, 0);
        return file;
    }

    /// <summary>A picture with this content, so that each test has its own.</summary>
    internal static byte[] Png(int width, int height, int seed)
    {
        using var image = Image.Black(width, height, bands: 3) + new double[] { seed & 255, (seed >> 8) & 255, (seed >> 16) & 255 };
        using var picture = image.Cast(Enums.BandFormat.Uchar).Copy(interpretation: Enums.Interpretation.Srgb);
        return picture.PngsaveBuffer();
    }

    /// <summary>
    /// A photo in the format of iPhones: its lower half is red, but its left half is red when it is shown. Its colors have the profile
    /// Display P3, and its EXIF data repeats the direction.
    /// </summary>
    internal static byte[] TurnedHeic() => File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, "Pictures", "turned.heic"));

    /// <summary>A HEIC file with a header of 200 megapixels.</summary>
    internal static byte[] LargeHeic()
    {
        var heic = TurnedHeic();
        var size = heic.AsSpan(heic.AsSpan().IndexOf("ispe"u8) + 8);
        BinaryPrimitives.WriteUInt32BigEndian(size, 20_000);
        BinaryPrimitives.WriteUInt32BigEndian(size[4..], 10_000);
        return heic;
    }

    internal static byte[] Create(string format)
    {
        using var image = RedAndBlue(600, 300);
        using var wide = image.Colourspace(Enums.Interpretation.Rgb16);
        using var transparent = image.Bandjoin(image[0]);
        return format switch
        {
            "transparent PNG" => transparent.PngsaveBuffer(),
            "16-bit PNG" => wide.PngsaveBuffer(),
            "GIF" => image.GifsaveBuffer(),
            "AVIF" => image.HeifsaveBuffer(compression: Enums.ForeignHeifCompression.Av1, effort: 0),
            "WebP" => image.WebpsaveBuffer(),
            "CMYK JPEG" => ToCmyk(image),
            _ => throw new ArgumentOutOfRangeException(nameof(format)),
        };
    }

    private static byte[] ToCmyk(Image image)
    {
        using var cmyk = image.IccTransform("cmyk", inputProfile: "srgb");
        return cmyk.JpegsaveBuffer();
    }

    private static Image RedAndBlue(int width, int height)
    {
        using var left = Image.Black(width / 2, height, bands: 3) + new double[] { 255, 0, 0 };
        using var right = Image.Black(width / 2, height, bands: 3) + new double[] { 0, 0, 255 };
        using var both = left.Join(right, Enums.Direction.Horizontal);
        return both.Cast(Enums.BandFormat.Uchar).Copy(interpretation: Enums.Interpretation.Srgb);
    }
}
