using Main.Api.Catalogue.Memory;
using ProductPlatform.Database.Changes;

namespace Main.Api.Catalogue;

/// <summary>
/// Keeps a recent <see cref="ShopReading"/>, so that a shared response waits for no query
/// (docs/contribute/decisions.md#the-shop-is-read-from-memory).
/// </summary>
internal sealed partial class ShopFollower(
    LiveCatalogue catalogue,
    CurrentShop shop,
    VersionReader<MainDbContext> versions,
    IServiceScopeFactory scopes,
    TimeProvider time,
    ILogger<ShopFollower> logger
) : BackgroundService
{
    /// <summary>nginx adds up to two seconds, which gives the three of docs/reference/shop.md#freshness.</summary>
    internal static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(1);

    /// <summary>The rest of <see cref="MaxAge"/> is for the query.</summary>
    internal static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(900);

    /// <summary>
    /// Taking a connection from the pool costs three statements. But one that is never returned would keep reading from a former primary
    /// that still calls itself writable.
    /// </summary>
    private const int PollsPerConnection = 16;

    private readonly Lock _lock = new();
    private volatile ShopReading? _last;

    /// <summary>Polling begins with the first shared response. So it never does without the page cache.</summary>
    private volatile bool _isNeeded;

    /// <summary>Returns null if the last reading is too old, or if another request has seen a later change.</summary>
    internal ShopReading? FindRecent()
    {
        if (!_isNeeded)
            _isNeeded = true;
        return _last is { } last && GetAge(last) < MaxAge && !versions.HasSeenChange(last.Version, last.Timestamp) ? last : null;
    }

    internal TimeSpan GetAge(ShopReading reading) => time.GetElapsedTime(reading.Timestamp);

    /// <summary>Returns the shop at the time of the call or later.</summary>
    internal async Task<ShopReading> ReadAsync(CancellationToken cancellationToken)
    {
        var started = time.GetTimestamp();
        var (version, products) = await catalogue.UpdateAsync(cancellationToken);
        var settings = await shop.GetAsync(() => Task.FromResult(version), cancellationToken);
        var reading = new ShopReading(products, settings, version, started);
        Keep(reading);
        return reading;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);

        // A query to a silent server can't be cancelled, and must not delay the stop.
        await FollowAsync(timer).WaitAsync(stoppingToken);
    }

    private async Task FollowAsync(PeriodicTimer timer)
    {
        while (await timer.WaitForNextTickAsync())
        {
            try
            {
                if (_isNeeded && _last is not null)
                    await PollOnOneConnectionAsync(timer);
            }
            catch (Exception exception)
            {
                // Catch everything: requests read the database themselves until a poll succeeds, and they report the failure.
                Log.Failed(logger, exception);
            }
        }
    }

    private async Task PollOnOneConnectionAsync(PeriodicTimer timer)
    {
        await using var scope = scopes.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<MainDbContext>();
        await db.Database.OpenConnectionAsync();
        try
        {
            var polls = 0;
            do
            {
                await PollAsync(db, _last!);
            } while (++polls < PollsPerConnection && await timer.WaitForNextTickAsync());
        }
        finally
        {
            await db.Database.CloseConnectionAsync();
        }
    }

    private async Task PollAsync(MainDbContext db, ShopReading last)
    {
        var started = time.GetTimestamp();
        var isReloaded = !ReferenceEquals(catalogue.Last, last.Catalogue) || !ReferenceEquals(shop.Last, last.Shop);
        if (!isReloaded && await last.Catalogue.Likes.IsCurrentAsync(db, last.Version, CancellationToken.None))
            Keep(last with { Timestamp = started });
        else
            await ReadAsync(CancellationToken.None);
    }

    private void Keep(ShopReading reading)
    {
        lock (_lock)
        {
            if (_last is null || _last.Timestamp <= reading.Timestamp)
                _last = reading;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Debug, "The shop could not be checked for changes.")]
        internal static partial void Failed(ILogger logger, Exception failure);
    }
}
