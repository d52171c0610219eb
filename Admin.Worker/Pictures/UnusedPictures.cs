using Admin.Data.Pictures;
using Admin.Data.Retention;
using Microsoft.Extensions.Options;
using ProductPlatform.Pictures;

namespace Admin.Worker.Pictures;

/// <summary>Deletes pictures that no product, history entry or page has used for some time (<c>Retention:UnusedPictures</c>).</summary>
internal sealed partial class UnusedPictures(
    IServiceScopeFactory scopes,
    IPictureStorage storage,
    IOptions<RetentionOptions> retention,
    TimeProvider time,
    ILogger<UnusedPictures> logger
) : BackgroundService
{
    private const int MaxFailuresInARow = 10;

    private static readonly TimeSpan FirstRun = TimeSpan.FromMinutes(10);

    /// <summary>A run reads all products and their history.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromHours(6);

    /// <summary>Deletes all unused pictures once and returns their number.</summary>
    internal async Task<int> DeleteAsync(CancellationToken cancellationToken)
    {
        var oldest = time.GetUtcNow().UtcDateTime - retention.Value.UnusedPictures;
        await using var scope = scopes.CreateAsyncScope();
        var pictures = scope.ServiceProvider.GetRequiredService<StoredPictures>();
        await pictures.RenewGalleriesAsync(oldest + retention.Value.UnusedPictures / 2, cancellationToken);
        await pictures.RenewShopPicturesAsync(cancellationToken);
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

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        for (var wait = FirstRun; ; wait = Interval)
        {
            await Task.Delay(wait, time, stoppingToken);
            try
            {
                await DeleteAsync(stoppingToken);
            }
            catch (Exception exception) when (!stoppingToken.IsCancellationRequested)
            {
                // Catch everything: the next run tries again.
                Log.Failed(logger, exception.GetType().Name, exception.Message);
            }
        }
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

        [LoggerMessage(LogLevel.Warning, "Unused pictures could not be deleted. The next attempt is in six hours. {Failure}: {Message}")]
        internal static partial void Failed(ILogger logger, string failure, string message);
    }
}
