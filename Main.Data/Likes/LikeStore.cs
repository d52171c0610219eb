using System.Diagnostics.Metrics;
using System.Text.Json;
using System.Threading.RateLimiting;
using ProductPlatform.Database.Transactions;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace Main.Data.Likes;

/// <summary>Adds and removes likes, each together with its event. Concurrent requests share a transaction.</summary>
public sealed class LikeStore(IServiceScopeFactory scopes, TimeProvider time, IMeterFactory meters) : IDisposable
{
    private const int MaxBatchSize = 256;

    /// <summary>Keeps the requests for a locked product from filling the queue that all products share.</summary>
    private const int MaxWaitingPerProduct = 1000;

    private const int MaxPauseMilliseconds = 25;
    private static readonly TimeSpan MaxLockWait = TimeSpan.FromSeconds(5);

    private readonly GroupCommit<LikeChange, LikeResult?> _commits = new(
        (changes, token) => LikeBatch.StoreAsync(scopes, changes, token),
        MaxBatchSize,
        time
    )
    {
        GetKey = change => change.ProductId,
        GatherTime = TimeSpan.FromMilliseconds(25),
    };

    private readonly PartitionedRateLimiter<int> _waiting = PartitionedRateLimiter.Create<int, int>(product =>
        RateLimitPartition.GetConcurrencyLimiter(product, _ => new ConcurrencyLimiterOptions { PermitLimit = MaxWaitingPerProduct })
    );

    private readonly Counter<long> _likes = meters
        .Create("ProductPlatform.Likes")
        .CreateCounter<long>(
            "likes.requests",
            "{like}",
            "Likes by outcome: those stored have outcome=liked, those removed outcome=unliked."
        )
        .StartAtZero("outcome", Enum.GetValues<LikeOutcome>().Select(GetName));

    private DateTime Now => time.GetUtcNow().UtcDateTime;

    public async Task<LikeOutcome> LikeAsync(int productId, int userId, CancellationToken cancellationToken) =>
        (await StoreAsync(new NewLike(productId, userId, visitorId: null, Now), cancellationToken)).Outcome;

    public Task<LikeResult> LikeAsync(int productId, Guid visitorId, CancellationToken cancellationToken) =>
        StoreAsync(new NewLike(productId, userId: null, visitorId, Now), cancellationToken);

    public Task<LikeResult> UnlikeAsync(int productId, Guid visitorId, CancellationToken cancellationToken) =>
        StoreAsync(new LikeRemoval(productId, visitorId, Now), cancellationToken);

    public void Dispose() => _waiting.Dispose();

    private static string GetName(LikeOutcome outcome) => JsonNamingPolicy.SnakeCaseLower.ConvertName($"{outcome}");

    private async Task<LikeResult> StoreAsync(LikeChange change, CancellationToken cancellationToken)
    {
        var result = await _commits.SubmitAsync(change, cancellationToken) ?? await WaitForProductAsync(change, cancellationToken);
        _likes.Add(1, new KeyValuePair<string, object?>("outcome", GetName(result.Outcome)));
        return result;
    }

    /// <summary>
    /// Adds a change to later batches until one can lock its product. A batch that waited in the database would hold a connection and the
    /// locks of its other products.
    /// </summary>
    private async Task<LikeResult> WaitForProductAsync(LikeChange change, CancellationToken cancellationToken)
    {
        using var place = _waiting.AttemptAcquire(change.ProductId);
        var started = time.GetTimestamp();
        for (var attempt = 0; place.IsAcquired && time.GetElapsedTime(started) < MaxLockWait; attempt++)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(Math.Min(attempt, MaxPauseMilliseconds)), time, cancellationToken);
            if (await _commits.SubmitAsync(change, cancellationToken) is { } result)
                return result;
        }

        throw new DatabaseBusyException($"Another transaction has locked product {change.ProductId}.");
    }
}
