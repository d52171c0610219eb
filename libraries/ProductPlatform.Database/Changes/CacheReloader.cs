using System.Collections.Concurrent;
using System.ComponentModel.DataAnnotations;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace ProductPlatform.Database.Changes;

public sealed class CacheOptions
{
    public const string SectionName = "Cache";

    /// <summary>The pause between two complete reads of an empty catalogue. Each 30,000 products add it once more.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "01:00:00")]
    public TimeSpan ReloadInterval { get; set; } = TimeSpan.FromMinutes(1);
}

/// <summary>
/// Regularly reloads the caches that are in use, one after another. That finds what the version doesn't show: changes with SQL, very late
/// commits, and changes that a failover has lost.
/// </summary>
public sealed partial class CacheReloader<TContext>(
    Func<TContext, CancellationToken, Task<int>> countProducts,
    IServiceScopeFactory scopes,
    IOptions<CacheOptions> options,
    TimeProvider time,
    ILogger<CacheReloader<TContext>> logger
) : BackgroundService
    where TContext : DbContext
{
    /// <summary>Reading this many products takes about a second, which is 2% of the default interval.</summary>
    private const double ProductsPerInterval = 30_000;

    /// <summary>How often fragmented caches are looked for during a pause. That needs no query.</summary>
    private const int ChecksPerPause = 10;

    private readonly ConcurrentQueue<Registration> _caches = new();
    private readonly LastingFailure _failure = new(time);
    private int _products;

    private TimeSpan Pause => options.Value.ReloadInterval * (1 + _products / ProductsPerInterval);

    /// <param name="isFragmented">Whether the cache should be reloaded before the pause is over.</param>
    internal void Add(Func<Task> reload, Func<bool> isFragmented) => _caches.Enqueue(new Registration(reload, isFragmented));

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            for (var check = 1; check <= ChecksPerPause; check++)
            {
                await Task.Delay(Pause / ChecksPerPause, time, stoppingToken);
                if (check == 1)
                    await TryAsync(() => CountProductsAsync(stoppingToken), stoppingToken);
                foreach (var cache in _caches.Where(cache => check == ChecksPerPause || cache.IsFragmented()))
                    await TryAsync(cache.Reload, stoppingToken);
            }
        }
    }

    private async Task CountProductsAsync(CancellationToken cancellationToken)
    {
        await using var scope = scopes.CreateAsyncScope();
        _products = await countProducts(scope.ServiceProvider.GetRequiredService<TContext>(), cancellationToken);
    }

    private async Task TryAsync(Func<Task> read, CancellationToken stoppingToken)
    {
        try
        {
            await read().WaitAsync(stoppingToken);
        }
        catch (Exception exception)
        {
            // Catch everything: the cached value stays in use, and the next round reads it again.
            stoppingToken.ThrowIfCancellationRequested();
            var reason = exception.GetBaseException().Message;
            var level = _failure.Add(reason);
            Log.Failed(logger, level, reason);
        }
    }

    private sealed record Registration(Func<Task> Reload, Func<bool> IsFragmented);

    private static partial class Log
    {
        [LoggerMessage("A cache of the products could not be reloaded, so changes with SQL don't appear yet: {Reason}")]
        internal static partial void Failed(ILogger logger, LogLevel level, string reason);
    }
}
