using System.Buffers.Binary;
using NetVips;
using ProductPlatform.Catalogue;

namespace Admin.Application.Pictures;

/// <summary>A complete file as <see cref="PictureConverter"/> writes it.</summary>
internal sealed record ConvertedFile(byte[] Content, int Width, int Height)
{
    /// <summary>More than a picture of noise with transparency needs.</summary>
    internal const int MaxBytes = 8 * 1024 * 1024;

    private const int RiffHeaderBytes = 8;

    /// <summary>Checks the format that the name promises, the end of the file, and the size in pixels. It doesn't decode the picture.</summary>
    /// <returns>Null for any other content.</returns>
    internal static ConvertedFile? Read(string name, byte[] content)
    {
        var isJpeg = PictureName.FromPreviewFile(name) is not null;
        if (!(isJpeg ? content is [0xFF, 0xD8, .., 0xFF, 0xD9] : IsWholeRiff(content)))
            return null;

        try
        {
            PictureLimits.CheckParts(content);
            using var header = isJpeg ? Image.JpegloadBuffer(content) : Image.WebploadBuffer(content);
            return Math.Max(header.Width, header.Height) <= PictureName.LargeSide
                ? new ConvertedFile(content, header.Width, header.Height)
                : null;
        }
        catch (Exception exception) when (exception is VipsException or PictureException)
        {
            return null;
        }
    }

    private static bool IsWholeRiff(ReadOnlySpan<byte> content) =>
        content.Length > RiffHeaderBytes
        && content.StartsWith("RIFF"u8)
        && BinaryPrimitives.ReadInt32LittleEndian(content[4..]) == content.Length - RiffHeaderBytes;
}
