using Microsoft.Extensions.Caching.Memory;

namespace Main.Api.Likes;

/// <summary>
/// Limits the new visitors per client address and product, because clearing the cookies makes a new visitor. The framework's rate limiter
/// has no bound for its partitions, and would visit each of them ten times a second for the whole hour.
/// </summary>
internal sealed class NewVisitorLimit(IOptions<LikeLimitOptions> options, TimeProvider time) : IDisposable
{
    /// <summary>Above this number of pairs, the cache removes those that were not used for the longest time.</summary>
    private const int MaxPairs = 100_000;

    private static readonly TimeSpan Period = TimeSpan.FromHours(1);

    private readonly MemoryCache _windows = new(new MemoryCacheOptions { SizeLimit = MaxPairs });
    private readonly Lock _lock = new();

    /// <summary>Counts a new visitor, unless the limit is reached.</summary>
    /// <param name="retryAfter">The time until the count starts again.</param>
    internal bool TryAdd(string address, int product, out TimeSpan retryAfter)
    {
        var limit = options.Value.NewVisitorsPerHour;
        var now = time.GetUtcNow();
        lock (_lock)
        {
            if (!_windows.TryGetValue((address, product), out Window? window) || window!.End <= now)
            {
                window = new Window(now + Period);
                _windows.Set(
                    (address, product),
                    window,
                    new MemoryCacheEntryOptions { Size = 1, AbsoluteExpirationRelativeToNow = Period }
                );
            }

            window.Requests++;
            retryAfter = window.End - now;
            return limit == 0 || window.Requests <= limit;
        }
    }

    public void Dispose() => _windows.Dispose();

    private sealed class Window(DateTimeOffset end)
    {
        internal DateTimeOffset End => end;

        internal long Requests { get; set; }
    }
}
