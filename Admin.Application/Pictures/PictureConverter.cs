using System.Collections.Concurrent;
using System.Diagnostics;
using ImageMagick;
using NetVips;
using ProductPlatform.Catalogue;

namespace Admin.Application.Pictures;

/// <param name="Preview">A JPEG file for link previews.</param>
/// <param name="Width">The width of the large picture.</param>
public sealed record ConvertedPicture(byte[] Large, byte[] Medium, byte[] Small, byte[] Preview, int Width, int Height);

/// <summary>
/// Converts uploaded pictures to WebP without metadata, with libvips, which reads AVIF and needs less time and memory than SkiaSharp. A
/// large picture still needs up to 800 MB, so one thread converts them in the order of their arrival.
/// </summary>
public sealed class PictureConverter : IDisposable
{
    private const int LargeQuality = 82;
    private const int SmallQuality = 76;

    /// <summary>WhatsApp shows no preview of 600 KB or more.</summary>
    private const int MaxPreviewBytes = 590_000;

    private const int MaxWaiting = 200;
    private const string SrgbProfile = "srgb";
    private static readonly TimeSpan MaxTime = TimeSpan.FromSeconds(60);
    private static readonly string[] UnsupportedMessages =
    [
        "Unsupported feature",
        "Unsupported JPEG",
        "Security limit",
        "not supported by this decoder",
        "arithmetic coding",
    ];

    private readonly BlockingCollection<Job> _jobs = new(MaxWaiting);

    static PictureConverter()
    {
        // Other formats, such as SVG, could refer to files.
        Operation.Block("VipsForeignLoad", true);
        foreach (var format in (string[])["Jpeg", "Png", "Webp", "Nsgif", "Heif"])
            Operation.Block("VipsForeignLoad" + format, false);
        NetVips.NetVips.Concurrency = 2;
        Cache.Max = 0;
        // The library writes warnings about damaged files to the standard error stream.
        Log.SetLogHandler("VIPS", Enums.LogLevelFlags.Warning, static (_, _, _) => { });
    }

    public PictureConverter() => new Thread(Run) { IsBackground = true, Name = "Pictures" }.Start();

    /// <exception cref="PictureException">The file can't be converted.</exception>
    public Task<ConvertedPicture> ConvertAsync(Stream file, CancellationToken cancellationToken)
    {
        var job = new Job(file, cancellationToken);
        return _jobs.TryAdd(job, 0, CancellationToken.None) ? job.Result.Task : throw new PictureException(PictureFault.Unavailable);
    }

    public void Dispose() => _jobs.CompleteAdding();

    private void Run()
    {
        foreach (var job in _jobs.GetConsumingEnumerable())
        {
            try
            {
                job.CancellationToken.ThrowIfCancellationRequested();
                job.Result.SetResult(Convert(Read(job.File)));
            }
            catch (OperationCanceledException)
            {
                job.Result.SetCanceled(job.CancellationToken);
            }
            catch (Exception exception)
            {
                // Catch everything: one failing picture must not end the thread.
                job.Result.SetException(exception);
            }
        }
    }

    private static byte[] Read(Stream file)
    {
        file.Position = 0;
        var bytes = new byte[file.Length];
        file.ReadExactly(bytes);
        return bytes;
    }

    private static ConvertedPicture Convert(byte[] bytes)
    {
        var started = Stopwatch.GetTimestamp();
        try
        {
            using var image =
                HeifHeader.Read(bytes) is { } header ? ShrinkHeif(bytes, header)
                : PngFile.Read(bytes) is { } png ? ShrinkPng(png)
                : Shrink(bytes);
            using var limit = new Timer(_ => image.SetKill(true), null, MaxTime, Timeout.InfiniteTimeSpan);
            using var large = image.CopyMemory();
            return new ConvertedPicture(
                large.WebpsaveBuffer(q: LargeQuality, keep: Enums.ForeignKeep.None),
                SaveSmaller(large, PictureName.MediumSide),
                SaveSmaller(large, PictureName.SmallSide),
                SavePreview(large),
                large.Width,
                large.Height
            );
        }
        catch (Exception exception) when (exception is VipsException or MagickException)
        {
            throw new PictureException(
                Stopwatch.GetElapsedTime(started) >= MaxTime ? PictureFault.TooSlow : Classify(exception),
                exception
            );
        }
    }

    // The libraries have no error codes.
    private static PictureFault Classify(Exception exception) =>
        UnsupportedMessages.Any(text => exception.Message.Contains(text, StringComparison.Ordinal))
            ? PictureFault.Unsupported
            : PictureFault.Damaged;

    private static byte[] SaveSmaller(Image large, int side)
    {
        using var smaller = large.ThumbnailImage(side, height: side, size: Enums.Size.Down);
        return smaller.WebpsaveBuffer(q: SmallQuality, keep: Enums.ForeignKeep.None);
    }

    private static byte[] SavePreview(Image large)
    {
        using var smaller = large.ThumbnailImage(PictureName.PreviewSide, height: PictureName.PreviewSide, size: Enums.Size.Down);
        using var colors = smaller.Colourspace(Enums.Interpretation.Srgb);
        using var pixels = colors.CopyMemory();
        for (var quality = LargeQuality; ; quality = quality * 3 / 4)
        {
            // JPEG has no transparency, and a dark logo would be invisible on the default black.
            var file = pixels.JpegsaveBuffer(q: quality, optimizeCoding: true, background: [255, 255, 255], keep: Enums.ForeignKeep.None);
            if (file.Length <= MaxPreviewBytes || quality < 10)
                return file;
        }
    }

    private static Image ShrinkHeif(byte[] bytes, HeifHeader header)
    {
        PictureLimits.CheckPixels(header.Width, header.Height);
        using var photo = header.IsAvif
            ? Image.HeifloadBuffer(bytes, access: Enums.Access.Sequential, failOn: Enums.FailOn.Error)
            : HeicFile.Read(bytes, MaxTime);
        // The libraries can choose different pictures of a file that has several.
        PictureLimits.CheckPixels(photo.Width, photo.Height);
        using var large = photo.ThumbnailImage(
            PictureName.LargeSide,
            height: PictureName.LargeSide,
            size: Enums.Size.Down,
            outputProfile: SrgbProfile
        );
        return header.Colors?.ToSrgb(large) ?? large.Copy();
    }

    private static Image ShrinkPng(PngFile png)
    {
        using var large = Shrink(png.Bytes);
        return png.Colors?.ToSrgb(large) ?? large.Copy();
    }

    private static Image Shrink(byte[] bytes)
    {
        PictureLimits.CheckParts(bytes);
        if (bytes.Length == 0 || string.IsNullOrEmpty(Image.FindLoadBuffer(bytes)))
        {
            throw new PictureException(PictureFault.NotAPicture);
        }

        using (var header = Image.NewFromBuffer(bytes, access: Enums.Access.Sequential))
        {
            PictureLimits.CheckHeader(header, bytes);
        }

        // This also rotates the picture according to its EXIF data. It reads only the first frame of an animation.
        return Image.ThumbnailBuffer(
            bytes,
            PictureName.LargeSide,
            // The method ignores its own parameter failOn.
            optionString: "[fail_on=error]",
            height: PictureName.LargeSide,
            size: Enums.Size.Down,
            outputProfile: SrgbProfile
        );
    }

    private sealed record Job(Stream File, CancellationToken CancellationToken)
    {
        public TaskCompletionSource<ConvertedPicture> Result { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
