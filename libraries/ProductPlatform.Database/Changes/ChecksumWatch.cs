using System.Collections.Immutable;

namespace ProductPlatform.Database.Changes;

/// <summary>
/// Has the copies read again when a checksum of their tables changes. That finds what the version doesn't count, such as changes with SQL.
/// It starts with the first copy.
/// </summary>
public sealed partial class ChecksumWatch<TContext>(
    TimeSpan interval,
    Type[] entities,
    IServiceScopeFactory scopes,
    TimeProvider time,
    ILogger<ChecksumWatch<TContext>> logger
) : IDisposable
    where TContext : DbContext
{
    /// <summary>Enough for tens of millions of rows. It only ends the wait for a silent server.</summary>
    private const int TimeoutSeconds = 180;

    /// <summary>More new rows than this between two checksums are an import.</summary>
    private const int ImportedRows = 1000;
    private const int FailuresBeforeWarning = 60;

    /// <summary>About ten times as long as a complete read takes for a product.</summary>
    private static readonly TimeSpan IntervalPerRow = TimeSpan.FromMicroseconds(400);

    /// <summary>Opening a connection costs more than a small checksum, but after a failover it can lead to the old server.</summary>
    private static readonly TimeSpan MaxConnectionAge = TimeSpan.FromSeconds(30);

    private readonly TaskCompletionSource _disposed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private ImmutableHashSet<Func<Task>> _copies = [];
    private bool _isRunning;
    private int _failures;
    private Reading _last;

    /// <summary>The checksum with which the copies agree.</summary>
    private decimal? _checksum;

    private TimeSpan Pause => interval + _last.Rows * IntervalPerRow;

    public void Dispose() => _disposed.TrySetResult();

    /// <summary>Adds a copy, unless it was added already. Its read must wait for the result, so that it follows the first checksum.</summary>
    internal Task SubscribeAsync(Func<Task> renew)
    {
        ImmutableInterlocked.Update(ref _copies, copies => copies.Add(renew));
        if (!Interlocked.Exchange(ref _isRunning, true))
            _ = RunAsync();
        return _started.Task;
    }

    private async Task RunAsync()
    {
        do
        {
            try
            {
                await using var scope = scopes.CreateAsyncScope();
                await WatchAsync(scope.ServiceProvider.GetRequiredService<TContext>());
            }
            catch (Exception exception)
            {
                // Catch everything: the next round finds the same difference. The health check reports an unavailable database.
                _started.TrySetResult();
                _failures++;
                Log.Failed(logger, _failures == FailuresBeforeWarning ? LogLevel.Warning : LogLevel.Debug, exception);
            }
        } while (await PauseAsync());
    }

    /// <returns>False if the service is stopping.</returns>
    private async Task<bool> PauseAsync() => await Task.WhenAny(_disposed.Task, Task.Delay(Pause, time)) != _disposed.Task;

    private async Task WatchAsync(TContext db)
    {
        await db.Database.OpenConnectionAsync();
        try
        {
            var opened = time.GetTimestamp();
            await using var command = new MySqlCommand(CreateStatement(db), (MySqlConnection)db.Database.GetDbConnection());
            command.CommandTimeout = TimeoutSeconds;
            do
            {
                await CheckAsync(command);
            } while (time.GetElapsedTime(opened) + Pause < MaxConnectionAge && await PauseAsync());
        }
        finally
        {
            await db.Database.CloseConnectionAsync();
        }
    }

    private async Task CheckAsync(MySqlCommand command)
    {
        var previous = _last;
        await using (var reader = await command.ExecuteReaderAsync())
        {
            await reader.ReadAsync();
            _last = new Reading(reader.GetInt64(0), reader.GetDecimal(1), reader.GetDecimal(2));
        }

        var isFirst = _started.TrySetResult();
        // A complete read would slow down an import, and be outdated at once. Requests add its products themselves.
        if (!isFirst && _last.Rows - previous.Rows > ImportedRows && _last.Counters != previous.Counters)
            return;

        foreach (var renew in isFirst || _last.Checksum == _checksum ? [] : _copies)
            await renew();
        _checksum = _last.Checksum;
        _failures = 0;
    }

    /// <summary>With the version in the checksum, a change also counts if it was undone, or if it concerns another table.</summary>
    private string CreateStatement(TContext db)
    {
        var tables = entities
            .Append(typeof(ChangeCount))
            .Select(entity => db.Model.FindEntityType(entity)!.GetTableMappings().Single().Table)
            .Select(
                (table, index) =>
                {
                    var values = string.Join(", ", table.Columns.Select(column => $"IFNULL(CRC32(`{column.Name}`), -1)"));
                    return $"SELECT {index} AS part, COUNT(*) AS counted, SUM(CRC32(CONCAT_WS(',', {values}))) AS summed FROM `{table.Name}`";
                }
            );
        var counters = $"IFNULL(SUM(summed * (part = {entities.Length})), 0)";
        return $"SELECT MAX(counted), IFNULL(SUM(summed), 0), {counters} FROM ({string.Join(" UNION ALL ", tables)}) AS checksums";
    }

    /// <param name="Counters">The part of the checksum that the counted changes make.</param>
    private readonly record struct Reading(long Rows, decimal Checksum, decimal Counters);

    private static partial class Log
    {
        [LoggerMessage(Message = "The copies in memory could not be compared with the database, so changes with SQL don't appear.")]
        internal static partial void Failed(ILogger logger, LogLevel level, Exception failure);
    }
}
