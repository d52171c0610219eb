using Admin.Data.Pictures;

namespace Admin.Api.Pictures.Copying;

/// <summary>Works on the pictures to copy. It runs in Admin.Api, which has the libraries that convert pictures.</summary>
internal sealed partial class CopyService(IServiceScopeFactory scopes, ILogger<CopyService> logger) : BackgroundService
{
    /// <summary>Downloads mostly wait. The converter has its own limit, and must keep room for uploads.</summary>
    private const int Parallelism = 3;

    /// <summary>How soon a process finds the orders of another one that has stopped.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan ReturnTimeout = TimeSpan.FromSeconds(2);

    private readonly SemaphoreSlim _ordered = new(0);

    /// <summary>Starts on new orders at once.</summary>
    internal void Wake() => _ordered.Release();

    public override void Dispose()
    {
        base.Dispose();
        _ordered.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            var orders = await TakeAsync(stoppingToken);
            await Task.WhenAll(orders.Select(order => CopyAsync(order, stoppingToken)));
            if (orders.Count == 0)
                await ((Task)_ordered.WaitAsync(PollInterval, stoppingToken)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<List<PictureCopy>> TakeAsync(CancellationToken cancellationToken)
    {
        try
        {
            await using var scope = scopes.CreateAsyncScope();
            return await scope.ServiceProvider.GetRequiredService<PictureCopies>().TakeAsync(Parallelism, cancellationToken);
        }
        catch (Exception exception)
        {
            // Catch everything: the next round asks again. The health check reports an unavailable database.
            Log.NotRead(logger, exception);
            return [];
        }
    }

    private async Task CopyAsync(PictureCopy order, CancellationToken stopping)
    {
        try
        {
            await using var scope = scopes.CreateAsyncScope();
            var copies = scope.ServiceProvider.GetRequiredService<PictureCopies>();
            try
            {
                var failure = await scope.ServiceProvider.GetRequiredService<PictureCopier>().CopyAsync(order, stopping);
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
        [LoggerMessage(LogLevel.Debug, "The pictures to copy could not be read.")]
        internal static partial void NotRead(ILogger logger, Exception failure);

        [LoggerMessage(LogLevel.Warning, "Copying a picture of product {ProductId} was interrupted. It is tried again.")]
        internal static partial void NotCopied(ILogger logger, int productId, Exception failure);
    }
}
