using Admin.Data.Pictures;
using Admin.Data.Retention;
using Microsoft.Extensions.Options;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Jobs;
using ProductPlatform.Pictures;

namespace Admin.Worker.Pictures;

/// <summary>Deletes pictures that no product, history entry or page has used for some time (<c>Retention:UnusedPictures</c>).</summary>
internal sealed partial class UnusedPictures(
    IServiceProvider services,
    IPictureStorage storage,
    IOptions<RetentionOptions> retention,
    TimeProvider time,
    ILogger<UnusedPictures> logger
) : PeriodicJob(services, "unused-pictures", firstRun: TimeSpan.FromMinutes(10), Interval)
{
    private const int MaxFailuresInARow = 10;

    /// <summary>A run reads all products and their history.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromHours(6);

    protected override async Task<int> RunAsync(IServiceProvider scope, CancellationToken cancellationToken)
    {
        var oldest = time.GetUtcNow().UtcDateTime - retention.Value.UnusedPictures;
        var pictures = scope.GetRequiredService<StoredPictures>();
        await pictures.UpdateGalleriesAsync(oldest, cancellationToken);
        var deleted = 0;
        var failuresInARow = 0;
        foreach (var name in await pictures.FindUnusedAsync(oldest, cancellationToken))
        {
            try
            {
                if (await pictures.DeleteUnusedAsync(name, oldest, token => DeleteFilesAsync(name, token), cancellationToken))
                    deleted++;
                failuresInARow = 0;
            }
            catch (PictureStorageException) when (failuresInARow < MaxFailuresInARow)
            {
                // One file that can't be deleted must not keep all later ones. The storage has logged the cause.
                failuresInARow++;
            }
        }

        if (deleted > 0)
            Log.Deleted(logger, deleted);
        return deleted;
    }

    private async Task DeleteFilesAsync(string name, CancellationToken cancellationToken)
    {
        await storage.DeleteAsync(PictureName.LargeFile(name), cancellationToken);
        await storage.DeleteAsync(PictureName.SmallFile(name), cancellationToken);
        await storage.DeleteAsync(PictureName.MediumFile(name), cancellationToken);
        await storage.DeleteAsync(PictureName.PreviewFile(name), cancellationToken);
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Deleted {Count} unused pictures")]
        internal static partial void Deleted(ILogger logger, int count);
    }
}
