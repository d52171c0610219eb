using ImageMagick;
using NetVips;

namespace Admin.Application.Pictures;

/// <summary>
/// Reads HEIC, the format of iPhone photos, with Magick.NET, because NetVips lacks its patented codec. Don't use Magick.NET for other
/// formats: each further decoder could have vulnerabilities.
/// </summary>
internal static class HeicFile
{
    internal static readonly MagickReadSettings Settings = new() { Format = MagickFormat.Heic };
    private static readonly SemaphoreSlim DecoderLock = new(1, 1);

    static HeicFile()
    {
        // Without the limit of the disk, a picture that needs more memory would be stored there.
        ResourceLimits.Memory = 512 * 1024 * 1024;
        ResourceLimits.Disk = 0;
        ResourceLimits.Thread = 2;
    }

    /// <summary>Returns the turned picture with its color profile.</summary>
    /// <exception cref="MagickException">The file is damaged.</exception>
    /// <exception cref="PictureException">The file needs more time, or another one still does.</exception>
    internal static Image Read(byte[] bytes, TimeSpan maxTime)
    {
        // The library can't be interrupted. After the time limit, it continues in the background, and the next photo waits for it.
        if (!DecoderLock.Wait(maxTime))
            throw new PictureException(PictureFault.Unavailable);

        var decoding = Task.Run(() =>
        {
            try
            {
                return Decode(bytes);
            }
            finally
            {
                DecoderLock.Release();
            }
        });
        return Task.WaitAny([decoding], maxTime) == 0
            ? decoding.GetAwaiter().GetResult()
            : throw new PictureException(PictureFault.TooSlow);
    }

    private static Image Decode(byte[] bytes)
    {
        using var photo = new MagickImage(bytes, Settings);
        using var pixels = photo.GetPixelsUnsafe();
        var bands = photo.HasAlpha ? 4 : 3;
        using var image = Image.NewFromMemory(
            pixels.ToByteArray(photo.HasAlpha ? PixelMapping.RGBA : PixelMapping.RGB)!,
            (int)photo.Width,
            (int)photo.Height,
            bands,
            Enums.BandFormat.Uchar
        );
        var profile = photo.GetColorProfile()?.ToByteArray();
        return image.Mutate(mutable =>
        {
            mutable.Set(GValue.GIntType, "interpretation", (int)Enums.Interpretation.Srgb);
            if (profile is not null)
                mutable.Set(GValue.BlobType, "icc-profile-data", profile);
        });
    }
}
