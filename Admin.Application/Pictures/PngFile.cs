using System.Buffers.Binary;

namespace Admin.Application.Pictures;

/// <summary>A PNG file without its texts. libvips would unpack all of them, which can take gigabytes.</summary>
/// <param name="Colors">The color space of the chunk cICP, which libvips ignores; null if it needs no conversion.</param>
internal sealed record PngFile(byte[] Bytes, CodedColorSpace? Colors)
{
    /// <summary>A chunk has its length, its type, its data and a checksum.</summary>
    private const int DataOffset = 8;
    private const int ChecksumLength = 4;

    private static ReadOnlySpan<byte> Signature => [0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A];

    /// <summary>Returns null for a file of another format.</summary>
    internal static PngFile? Read(byte[] file)
    {
        if (!file.AsSpan().StartsWith(Signature))
            return null;

        var colors = Split(file)
            .Select(chunk =>
                Is(chunk, "cICP"u8) && chunk[DataOffset..] is [var primaries, var transfer, ..]
                    ? CodedColorSpace.From(primaries, transfer)
                    : null
            )
            .FirstOrDefault(space => space is not null);
        using var kept = new MemoryStream(file.Length);
        kept.Write(Signature);
        foreach (var chunk in Split(file))
        {
            // The codes take precedence over a profile (PNG, third edition, 4.3).
            var isReplaced = colors is not null && Is(chunk, "iCCP"u8);
            if (!isReplaced && !Is(chunk, "tEXt"u8) && !Is(chunk, "zTXt"u8) && !Is(chunk, "iTXt"u8))
                kept.Write(chunk);
        }

        return new PngFile(kept.ToArray(), colors);
    }

    private static bool Is(ArraySegment<byte> chunk, ReadOnlySpan<byte> type) => chunk.AsSpan(sizeof(int)).StartsWith(type);

    /// <summary>The last chunk can be incomplete.</summary>
    private static IEnumerable<ArraySegment<byte>> Split(byte[] file)
    {
        var rest = new ArraySegment<byte>(file)[Signature.Length..];
        while (rest.Count >= DataOffset)
        {
            var length = (int)Math.Min(rest.Count, DataOffset + (long)BinaryPrimitives.ReadUInt32BigEndian(rest) + ChecksumLength);
            yield return rest[..length];
            rest = rest[length..];
        }
    }
}
