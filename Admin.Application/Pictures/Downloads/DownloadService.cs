using Admin.Data.Pictures;
using ProductPlatform.Database.Jobs;

namespace Admin.Application.Pictures.Downloads;

/// <summary>Works on the pictures to copy. It runs in Admin.Api, which has the libraries that convert pictures.</summary>
public sealed partial class DownloadService(IServiceProvider services, ILogger<DownloadService> logger)
    : PeriodicJob(services, "picture-copies", firstRun: TimeSpan.Zero, PollInterval)
{
    /// <summary>Downloads mostly wait. The converter has its own limit, and must keep room for uploads.</summary>
    private const int Parallelism = 3;

    /// <summary>How soon a process finds the orders of another one that has stopped.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan ReturnTimeout = TimeSpan.FromSeconds(2);

    protected override TimeSpan GetPause(int items) => items > 0 ? TimeSpan.Zero : PollInterval;

    protected override async Task<int> RunAsync(IServiceProvider scope, CancellationToken cancellationToken)
    {
        var orders = await scope.GetRequiredService<PendingDownloads>().TakeAsync(Parallelism, cancellationToken);
        var scopes = scope.GetRequiredService<IServiceScopeFactory>();
        await Task.WhenAll(orders.Select(order => CopyAsync(scopes, order, cancellationToken)));
        return orders.Count;
    }

    private async Task CopyAsync(IServiceScopeFactory scopes, PictureCopy order, CancellationToken stopping)
    {
        try
        {
            await using var scope = scopes.CreateAsyncScope();
            var copies = scope.ServiceProvider.GetRequiredService<PendingDownloads>();
            try
            {
                var failure = await scope.ServiceProvider.GetRequiredService<PictureReplacer>().CopyAsync(order, stopping);
                await copies.FinishAsync(order, failure, stopping);
            }
            catch (Exception) when (stopping.IsCancellationRequested)
            {
                using var timeout = new CancellationTokenSource(ReturnTimeout);
                await copies.ReturnAsync(order, timeout.Token);
            }
        }
        catch (Exception exception)
        {
            // Catch everything: the order is due again after its lease.
            Log.NotCopied(logger, order.ProductId, exception);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Copying a picture of product {ProductId} was interrupted. It is tried again.")]
        public static partial void NotCopied(ILogger logger, int productId, Exception failure);
    }
}
