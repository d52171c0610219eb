using Microsoft.Extensions.Diagnostics.HealthChecks;
using ProductPlatform.Database.Jobs;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.Messaging.Receiving;

namespace ProductPlatform.Messaging.Copying;

/// <summary>
/// Sends the existing products and the changed totals of likes to the queues of this service. They pass through the queues, so that the
/// handlers remain the only writers, and compare their versions with those of other events.
/// </summary>
internal sealed class CatalogueJob<TContext>(IServiceProvider services, IOptions<CatalogueOptions> options, TimeProvider time)
    : PeriodicJob(services, "catalogue", firstRun: TimeSpan.Zero, options.Value.Interval),
        IHealthCheck
    where TContext : DbContext
{
    private const int TotalsPerMessage = 200;

    /// <summary>In a large catalogue, the pause is this many times as long as the read of the totals.</summary>
    private const int PauseFactor = 10;

    /// <summary>The inbox has this ID after all products were sent.</summary>
    private static readonly Guid CopiedId = new("0c0b1ed0-5c1f-4d0e-9a57-3f6b8e2d7a41");

    private readonly Subscription? _products = FindQueue<ProductEvent>(services);
    private readonly Subscription? _totals = FindQueue<LikeTotals>(services);
    private readonly Dictionary<int, long> _sentTotals = [];
    private volatile string? _problem = "The catalogue isn't read yet.";
    private bool _hasProducts;
    private long _version;
    private TimeSpan _readTime;

    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(_problem is { } problem ? HealthCheckResult.Degraded(problem) : HealthCheckResult.Healthy());

    protected override TimeSpan GetPause(int items) =>
        _totals is null ? Timeout.InfiniteTimeSpan
        : _readTime * PauseFactor > options.Value.Interval ? _readTime * PauseFactor
        : options.Value.Interval;

    protected override async Task<int> RunAsync(IServiceProvider scope, CancellationToken cancellationToken)
    {
        try
        {
            var sent = _products is null || _hasProducts ? 0 : await SendProductsAsync(scope, _products, cancellationToken);
            _hasProducts = true;
            sent += _totals is null ? 0 : await SendTotalsAsync(scope, _totals, cancellationToken);
            _problem = null;
            return sent;
        }
        catch (Exception exception)
        {
            // Health responses are public, and other messages can name hosts.
            _problem = exception is CatalogueRefusedException or BrokerUnavailableException
                ? exception.Message
                : "The catalogue can't be copied. Check Admin.Api, Catalogue:Url, the database and the broker.";
            throw;
        }
    }

    private static Subscription? FindQueue<TEvent>(IServiceProvider services) =>
        services.GetServices<Subscription>().FirstOrDefault(queue => queue.Events == typeof(TEvent));

    private async Task<int> SendProductsAsync(IServiceProvider scope, Subscription queue, CancellationToken cancellationToken)
    {
        var db = scope.GetRequiredService<TContext>();
        if (await db.Set<InboxMessage>().AnyAsync(row => row.MessageId == CopiedId, cancellationToken))
            return 0;

        // Bind first. Each change is then in the list, or has an event with a higher version in the queue.
        var sender = scope.GetRequiredService<QueueSender>();
        await sender.DeclareAsync(queue, cancellationToken);
        var sent = 0;
        await foreach (var events in scope.GetRequiredService<CatalogueClient>().ReadProductsAsync(cancellationToken))
        {
            await sender.SendAsync(queue, events, cancellationToken);
            sent += events.Count;
        }

        await db.Database.ExecuteSqlAsync(
            $"INSERT IGNORE INTO inbox (message_id, received_at) VALUES ({CopiedId}, {time.GetUtcNow().UtcDateTime})",
            cancellationToken
        );
        return sent;
    }

    /// <summary>
    /// The version is the time of the read. If the clock of another replica is ahead, its older total wins only until it reads again.
    /// </summary>
    private async Task<int> SendTotalsAsync(IServiceProvider scope, Subscription queue, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow().UtcDateTime;
        _version = Math.Max(_version + 1, (now - DateTime.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond);
        var started = time.GetTimestamp();
        List<LikeTotal> changed = [];
        var pages = 0;
        await foreach (var totals in scope.GetRequiredService<CatalogueClient>().ReadTotalsAsync(cancellationToken))
        {
            changed.AddRange(totals.Where(total => _sentTotals.GetValueOrDefault(total.ProductId, -1) != total.Likes));
            pages++;
        }

        // A single slow answer, as during a start of Admin.Api, says nothing about the size of the catalogue.
        _readTime = pages > 1 ? time.GetElapsedTime(started) : TimeSpan.Zero;
        if (changed is [])
            return 0;

        var sender = scope.GetRequiredService<QueueSender>();
        if (_sentTotals.Count == 0)
            await sender.DeclareAsync(queue, cancellationToken);

        // After a failure, the queue may have either total, so the next round sends these again in any case.
        changed.ForEach(total => _sentTotals.Remove(total.ProductId));
        var events = changed
            .Chunk(TotalsPerMessage)
            .Select(totals => OutgoingEvents.Create("", LikeTotals.EventName, new LikeTotals(_version, totals), now));
        await sender.SendAsync(queue, [.. events], cancellationToken);
        changed.ForEach(total => _sentTotals[total.ProductId] = total.Likes);
        return changed.Count;
    }
}
