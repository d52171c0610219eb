using Main.Data.Visits;
using ProductPlatform.Messaging.Publishing;

namespace Main.Api.Visits;

/// <summary>
/// Writes the sums of <see cref="VisitTally"/> to the outbox, after each interval and when the process stops. While the database is
/// unavailable, it keeps what it has taken, and new visits wait in the tally.
/// </summary>
internal sealed partial class VisitPublisher(
    VisitTally tally,
    IServiceScopeFactory scopes,
    IOptions<VisitOptions> options,
    TimeProvider time,
    ILogger<VisitPublisher> logger
) : BackgroundService
{
    private static readonly TimeSpan MaxStopTime = TimeSpan.FromSeconds(5);

    private VisitSums _taken = new();
    private List<OutboxMessage> _unstored = [];
    private bool _hasFailed;

    /// <summary>The web server has stopped before this service, so the last sums are complete.</summary>
    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(MaxStopTime);
        await base.StopAsync(deadline.Token);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        bool isLast;
        do
        {
            await Task.Delay(options.Value.Interval, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            isLast = stoppingToken.IsCancellationRequested;
            try
            {
                // First finish what a failed attempt has left.
                await StoreAsync();
                _taken = tally.Take();
                await StoreAsync();
                _hasFailed = false;
            }
            catch (Exception exception)
            {
                if (!_hasFailed)
                    Log.NotStored(logger, exception.Message);
                _hasFailed = true;
            }
        } while (!isLast);
    }

    private async Task StoreAsync()
    {
        if (_taken.IsEmpty && _unstored.Count == 0)
            return;

        await using var scope = scopes.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<MainDbContext>();
        if (!_taken.IsEmpty)
        {
            _unstored = await VisitOutbox.CreateEventsAsync(db, _taken, time.GetUtcNow().UtcDateTime);
            _taken = new();
        }

        if (_unstored.Count > 0)
            await VisitOutbox.StoreAsync(db, _unstored);
        _unstored = [];
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The sums of visits can't be stored, and wait in memory: {Reason}")]
        internal static partial void NotStored(ILogger logger, string reason);
    }
}
