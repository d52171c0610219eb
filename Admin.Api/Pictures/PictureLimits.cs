using System.Buffers.Binary;
using NetVips;

namespace Admin.Api.Pictures;

/// <summary>Limits the memory of a conversion. JPEG has higher limits, because it is reduced while it is decoded.</summary>
internal static class PictureLimits
{
    /// <summary>Higher than the limits of pictures, so that a client gets the reason and not a connection reset.</summary>
    internal const int MaxRequestBytes = 100 * 1024 * 1024;

    private const int MaxBytes = 25 * 1024 * 1024;
    private const int MaxJpegBytes = 64 * 1024 * 1024;

    // Cameras that are sold as 50 and 200 megapixels have a few more, such as 8192 × 6144 and 16384 × 12288.
    private const int MaxPixels = 52_000_000;
    private const int MaxJpegPixels = 208_000_000;
    private const int MaxProgressiveMemory = 700_000_000;

    private static ReadOnlySpan<byte> JpegStart => [0xFF, 0xD8];

    /// <exception cref="PictureException">The file is too large.</exception>
    internal static async Task CheckLengthAsync(Stream file, CancellationToken cancellationToken)
    {
        if (file.Length <= MaxBytes)
        {
            return;
        }

        var start = new byte[JpegStart.Length];
        file.Position = 0;
        await file.ReadExactlyAsync(start, cancellationToken);
        RefuseIf(!JpegStart.SequenceEqual(start), PictureFault.TooManyBytes);
        RefuseIf(file.Length > MaxJpegBytes, PictureFault.TooManyJpegBytes);
    }

    /// <exception cref="PictureException">A file of this length is too large in every format.</exception>
    internal static void CheckAnyFormat(long length) => RefuseIf(length > MaxJpegBytes, PictureFault.TooManyJpegBytes);

    /// <exception cref="PictureException">The picture is too large.</exception>
    internal static void CheckPixels(long width, long height) => RefuseIf(width * height > MaxPixels, PictureFault.TooManyPixels);

    /// <exception cref="PictureException">The picture is too large.</exception>
    internal static void CheckHeader(Image header, ReadOnlySpan<byte> file)
    {
        if (!file.StartsWith(JpegStart))
        {
            CheckPixels(header.Width, header.Height);
            return;
        }

        var pixels = (long)header.Width * header.Height;
        RefuseIf(pixels > MaxJpegPixels, PictureFault.TooManyJpegPixels);
        if (header.Get("jpeg-multiscan") is not 0)
        {
            // The decoder keeps all samples of a progressive file, and its own copy of the file.
            var samples = pixels * (FindSamplesPerPixel(file) ?? header.Bands);
            RefuseIf(samples * sizeof(short) + 2 * file.Length > MaxProgressiveMemory, PictureFault.LargeProgressiveJpeg);
        }
    }

    /// <summary>Reads the sampling factors of the frame header (ITU-T T.81, B.2.2). libvips reports every subsampling as 4:2:0.</summary>
    private static double? FindSamplesPerPixel(ReadOnlySpan<byte> jpeg)
    {
        const byte ProgressiveFrame = 0xC2;
        const byte HuffmanTables = 0xC4;
        const byte QuantizationTables = 0xDB;
        const byte Comment = 0xFE;
        const int ComponentsOffset = 9;

        var rest = jpeg[JpegStart.Length..];
        while (rest is [0xFF, HuffmanTables or (>= QuantizationTables and <= Comment), _, _, ..])
        {
            rest = rest[Math.Min(rest.Length, 2 + BinaryPrimitives.ReadUInt16BigEndian(rest[2..]))..];
        }

        if (
            rest is not ([0xFF, ProgressiveFrame, ..] and { Length: > ComponentsOffset })
            || rest[ComponentsOffset..] is not [3, _, var brightness, _, _, var blue, _, _, var red, ..]
        )
        {
            return null;
        }

        var samples = new[] { brightness, blue, red }.Select(factors => (factors >> 4) * (factors & 0xF)).ToList();
        return (double)samples.Sum() / samples.Max();
    }

    private static void RefuseIf(bool isTooLarge, PictureFault fault)
    {
        if (isTooLarge)
        {
            throw new PictureException(fault);
        }
    }
}
