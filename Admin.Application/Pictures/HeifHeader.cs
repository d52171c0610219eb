using System.Buffers.Binary;
using ImageMagick;

namespace Admin.Application.Pictures;

/// <summary>The header of a HEIC or AVIF file. libvips refuses headers with more than 256 tiles and ignores coded color spaces.</summary>
/// <param name="Colors">Null if the file has an ICC profile or needs no conversion.</param>
internal sealed record HeifHeader(uint Width, uint Height, bool IsAvif, CodedColorSpace? Colors)
{
    private const int BrandLength = 4;
    private const int BoxHeaderLength = 8;
    private const int MaxTypeBoxLength = 256;

    /// <summary>Returns null for a file of another format.</summary>
    /// <exception cref="MagickException">The file is damaged.</exception>
    /// <exception cref="PictureException">The file is incomplete.</exception>
    internal static HeifHeader? Read(byte[] bytes)
    {
        var brands = ReadBrands(bytes);
        var isAvif = brands.Overlaps(["avif", "avis"]);
        if (!isAvif && !brands.Overlaps(["heic", "heix", "heim", "heis", "hevc", "hevm", "hevs", "mif1", "msf1"]))
        {
            return null;
        }

        // The libraries would leave the missing tiles empty.
        if (IsTruncated(bytes))
        {
            throw new PictureException(PictureFault.Damaged);
        }

        using var header = new MagickImage();
        // For an animation, the library would decode all frames instead of reading the header of the still picture.
        byte[] still = brands.Contains("avis")
            ? [.. bytes[..BoxHeaderLength], .. "avif"u8, .. bytes.AsSpan(BoxHeaderLength + BrandLength)]
            : bytes;
        header.Ping(still, HeicFile.Settings);
        var colors = header.HasProfile("icc") ? null : CodedColorSpace.Parse(header.GetAttribute("heic:cicp"));
        return new HeifHeader(header.Width, header.Height, isAvif, colors);
    }

    /// <summary>Whether the file ends within its picture data. Some phones append data that isn't a box.</summary>
    private static bool IsTruncated(ReadOnlySpan<byte> boxes)
    {
        while (boxes.Length >= BoxHeaderLength + sizeof(long))
        {
            // The length 1 means that a longer number follows, and 0 that the box ends with the file.
            var shortLength = BinaryPrimitives.ReadUInt32BigEndian(boxes);
            var length = shortLength == 1 ? BinaryPrimitives.ReadInt64BigEndian(boxes[BoxHeaderLength..]) : shortLength;
            if (length < BoxHeaderLength || length > boxes.Length)
            {
                return length != 0 && boxes[sizeof(int)..].StartsWith("mdat"u8);
            }

            boxes = boxes[(int)length..];
        }

        return false;
    }

    /// <summary>The file starts with the length of a box, "ftyp" and the formats that it conforms to.</summary>
    private static HashSet<string> ReadBrands(byte[] bytes)
    {
        if (bytes.Length < BoxHeaderLength || !bytes.AsSpan(sizeof(int)).StartsWith("ftyp"u8))
        {
            return [];
        }

        var length = Math.Min(BinaryPrimitives.ReadInt32BigEndian(bytes), MaxTypeBoxLength);
        return [.. bytes.Take(length).Skip(BoxHeaderLength).Chunk(BrandLength).Select(brand => Encoding.ASCII.GetString(brand))];
    }
}
