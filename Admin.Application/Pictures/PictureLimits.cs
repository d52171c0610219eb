using System.Buffers.Binary;
using NetVips;

namespace Admin.Application.Pictures;

/// <summary>Limits the memory of a conversion. JPEG has higher limits, because it is reduced while it is decoded.</summary>
public static class PictureLimits
{
    /// <summary>Higher than the limits of pictures, so that a client gets the reason and not a connection reset.</summary>
    public const int MaxRequestBytes = 100 * 1024 * 1024;

    private const int MaxBytes = 25 * 1024 * 1024;
    private const int MaxJpegBytes = 64 * 1024 * 1024;

    // Cameras that are sold as 50 and 200 megapixels have a few more, such as 8192 × 6144 and 16384 × 12288.
    private const int MaxPixels = 52_000_000;
    private const int MaxJpegPixels = 208_000_000;
    private const int MaxProgressiveMemory = 700_000_000;

    /// <summary>The limit of the JPEG format, so every panorama of a camera passes. The converter keeps many whole rows in memory.</summary>
    private const int MaxSide = 65_535;

    // The libraries need memory for each segment, and time for each scan and frame, in which they can't be interrupted.
    private const int MaxJpegSegments = 10_000;
    private const int MaxJpegScans = 100;
    private const int MaxWebpFrames = 5_000;

    private static ReadOnlySpan<byte> JpegStart => [0xFF, 0xD8];

    /// <exception cref="PictureException">The file is too large.</exception>
    public static async Task CheckLengthAsync(Stream file, CancellationToken cancellationToken)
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
    public static void CheckAnyFormat(long length) => RefuseIf(length > MaxJpegBytes, PictureFault.TooManyJpegBytes);

    /// <exception cref="PictureException">The picture is too large.</exception>
    public static void CheckPixels(long width, long height)
    {
        RefuseIf(Math.Max(width, height) > MaxSide, PictureFault.SideTooLong);
        RefuseIf(width * height > MaxPixels, PictureFault.TooManyPixels);
    }

    /// <summary>Call it before a library reads the header, which already loads these parts.</summary>
    /// <exception cref="PictureException">The file has too many parts.</exception>
    public static void CheckParts(ReadOnlySpan<byte> file)
    {
        if (file.StartsWith(JpegStart))
            CheckSegments(file[JpegStart.Length..]);
        else if (file.StartsWith("RIFF"u8))
            RefuseIf(file.Count("ANMF"u8) > MaxWebpFrames, PictureFault.Unsupported);
    }

    /// <exception cref="PictureException">The picture is too large.</exception>
    public static void CheckHeader(Image header, ReadOnlySpan<byte> file)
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

    /// <summary>Counts the segments up to the end of the first picture (ITU-T T.81, B.1.1). A video or further pictures can follow it.</summary>
    private static void CheckSegments(ReadOnlySpan<byte> jpeg)
    {
        const byte FirstRestart = 0xD0;
        const byte Start = 0xD8;
        const byte End = 0xD9;
        const byte Scan = 0xDA;

        var segments = 0;
        var scans = 0;
        while (jpeg.IndexOf((byte)0xFF) is >= 0 and var next && jpeg[next..] is [_, not End and var marker, _, _, ..])
        {
            jpeg = jpeg[(next + 1)..];
            // Escaped data, fill bytes and markers without a length.
            if (marker is 0 or 1 or 0xFF or (>= FirstRestart and <= Start))
                continue;

            segments++;
            scans += marker == Scan ? 1 : 0;
            RefuseIf(segments > MaxJpegSegments || scans > MaxJpegScans, PictureFault.Unsupported);
            jpeg = jpeg[Math.Min(jpeg.Length, 1 + BinaryPrimitives.ReadUInt16BigEndian(jpeg[1..]))..];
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
