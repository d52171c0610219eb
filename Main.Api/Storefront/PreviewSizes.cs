using System.Buffers.Binary;
using Main.Api.Storefront.Branding;
using Microsoft.Extensions.Caching.Memory;
using ProductPlatform.Catalogue;
using ProductPlatform.Pictures;

namespace Main.Api.Storefront;

internal sealed record PictureSize(int Width, int Height);

/// <summary>Knows the sizes of the pictures in link previews. Events don't carry them, so each file is read once.</summary>
internal sealed class PreviewSizes(IPictureStorage storage, TimeProvider time) : IDisposable
{
    private const int MaxPictures = 20_000;

    /// <summary>The files have no metadata, so only a few tables precede the size.</summary>
    private const int HeaderBytes = 2048;

    private static readonly PictureSize DefaultSize = new(400, 400);

    /// <summary>A page doesn't wait for a slow storage. The read continues for the next request.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromMilliseconds(500);

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(1);

    private readonly MemoryCache _reads = new(new MemoryCacheOptions { SizeLimit = MaxPictures });

    /// <summary>Returns null for a picture on another site, and for a file that can't be read now.</summary>
    internal async ValueTask<PictureSize?> FindAsync(string address)
    {
        if (address == BrandFiles.DefaultPreview)
            return DefaultSize;

        var file = address.StartsWith(PictureName.Path + "/", StringComparison.Ordinal) ? address[(PictureName.Path.Length + 1)..] : "";
        if (PictureName.FromPreviewFile(file) is null)
            return null;

        if (!_reads.TryGetValue(file, out Read? read) || IsDueAgain(read!))
            read = _reads.Set(file, new Read(ReadAsync(file), time.GetTimestamp()), new MemoryCacheEntryOptions { Size = 1 });

        var remaining = MaxWait - time.GetElapsedTime(read!.Started);
        if (!read.Size.IsCompleted && remaining > TimeSpan.Zero)
            await ((Task)read.Size).WaitAsync(remaining, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        return read.Size.IsCompletedSuccessfully ? await read.Size : null;
    }

    public void Dispose() => _reads.Dispose();

    /// <summary>Finds the frame header of a JPEG file (ITU-T T.81, B.2.2). Each segment before it has a marker and its length.</summary>
    internal static PictureSize? Parse(ReadOnlySpan<byte> jpeg)
    {
        var rest = jpeg is [0xFF, 0xD8, .. var segments] ? segments : [];
        while (rest is [0xFF, var marker, _, _, _, _, _, _, _, ..])
        {
            if (marker is 0xC0 or 0xC1 or 0xC2)
                return new PictureSize(BinaryPrimitives.ReadUInt16BigEndian(rest[7..]), BinaryPrimitives.ReadUInt16BigEndian(rest[5..]));

            rest = rest[Math.Min(rest.Length, 2 + BinaryPrimitives.ReadUInt16BigEndian(rest[2..]))..];
        }

        return null;
    }

    private bool IsDueAgain(Read read) =>
        read.Size is not { IsCompletedSuccessfully: true, Result: not null } && time.GetElapsedTime(read.Started) > RetryInterval;

    private async Task<PictureSize?> ReadAsync(string file)
    {
        try
        {
            await using var picture = await storage.OpenAsync(file, CancellationToken.None);
            var header = new byte[HeaderBytes];
            var length = picture is null ? 0 : await picture.ReadAtLeastAsync(header, header.Length, throwOnEndOfStream: false);
            return Parse(header.AsSpan(0, length));
        }
        catch (PictureStorageException)
        {
            // The storage has logged the cause.
            return null;
        }
    }

    private sealed record Read(Task<PictureSize?> Size, long Started);
}
