using Admin.Data.Pictures;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Jobs;
using ProductPlatform.Pictures;

namespace Admin.Application.Pictures;

/// <summary>Creates the missing previews of the pictures with <see cref="StoredPicture.MayLackPreview"/>, once after the start.</summary>
internal sealed partial class MissingPreviews(
    IServiceProvider services,
    IPictureStorage storage,
    PictureConverter converter,
    ILogger<MissingPreviews> logger
) : PeriodicJob(services, "missing-previews", FirstRun, interval: TimeSpan.FromMinutes(15))
{
    private const int NamesPerQuery = 500;

    /// <summary>Leaves the processor to the start.</summary>
    private static readonly TimeSpan FirstRun = TimeSpan.FromMinutes(5);

    protected override TimeSpan GetPause(int items) => Timeout.InfiniteTimeSpan;

    protected override async Task<int> RunAsync(IServiceProvider scope, CancellationToken cancellationToken)
    {
        var pictures = scope.GetRequiredService<StoredPictures>();
        var created = 0;
        for (
            var last = "";
            await pictures.ListUncheckedAsync(last, NamesPerQuery, cancellationToken) is { Count: > 0 } names;
            last = names[^1]
        )
        {
            foreach (var name in names)
            {
                if (!await ExistsAsync(PictureName.PreviewFile(name), cancellationToken))
                {
                    // A missing or damaged picture is checked again after the next start, because it can be restored.
                    if (!await TryCreateAsync(name, cancellationToken))
                        continue;
                    created++;
                }

                await pictures.RecordPreviewAsync(name, cancellationToken);
            }
        }

        if (created > 0)
            Log.Created(logger, created);
        return created;
    }

    private async Task<bool> TryCreateAsync(string name, CancellationToken cancellationToken)
    {
        await using (var large = await storage.OpenAsync(PictureName.LargeFile(name), cancellationToken))
        {
            if (large is null)
                return false;

            try
            {
                var picture = await converter.ConvertAsync(large, cancellationToken);
                await storage.SaveAsync(PictureName.PreviewFile(name), picture.Preview, cancellationToken);
            }
            catch (PictureException exception) when (exception.Fault != PictureFault.Unavailable)
            {
                Log.Damaged(logger, PictureName.LargeFile(name));
                return false;
            }
        }

        // The clean-up can have deleted the picture in the meantime. It deletes the large file first.
        if (await ExistsAsync(PictureName.LargeFile(name), cancellationToken))
            return true;

        await storage.DeleteAsync(PictureName.PreviewFile(name), cancellationToken);
        return false;
    }

    private async Task<bool> ExistsAsync(string file, CancellationToken cancellationToken)
    {
        await using var stream = await storage.OpenAsync(file, cancellationToken);
        return stream is not null;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Created link previews for {Count} pictures")]
        internal static partial void Created(ILogger logger, int count);

        [LoggerMessage(
            LogLevel.Warning,
            "The picture {File} is damaged and has no link preview. Upload it again, or restore it from a backup."
        )]
        internal static partial void Damaged(ILogger logger, string file);
    }
}
