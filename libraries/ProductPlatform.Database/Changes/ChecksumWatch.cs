using System.Collections.Immutable;
using Microsoft.EntityFrameworkCore.Metadata;

namespace ProductPlatform.Database.Changes;

/// <summary>
/// Tells the copies what differs when a checksum of their tables changes. That finds what the version doesn't count, such as changes with
/// SQL. It starts with the first copy.
/// </summary>
/// <param name="entities">The products, followed by the other tables of the copies.</param>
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

    /// <summary>With more products that differ, reading all of them again is faster.</summary>
    private const int MaxDifferences = 2000;
    private const int FailuresBeforeWarning = 60;

    /// <summary>About ten times as long as a complete read takes for a product.</summary>
    private static readonly TimeSpan IntervalPerRow = TimeSpan.FromMicroseconds(400);

    /// <summary>Opening a connection costs more than a small checksum, but after a failover it can lead to the old server.</summary>
    private static readonly TimeSpan MaxConnectionAge = TimeSpan.FromSeconds(30);

    private readonly TaskCompletionSource _disposed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private ImmutableHashSet<Func<Differences?, Task>> _copies = [];
    private bool _isRunning;
    private int _failures;
    private Reading _last;

    /// <summary>The checksums with which the copies agree. Null before the first ones are read.</summary>
    private RowChecksums? _products;
    private decimal _otherTables;

    private TimeSpan Pause => interval + _last.Rows * IntervalPerRow;

    public void Dispose() => _disposed.TrySetResult();

    /// <summary>Adds a copy, unless it was added already. Its read must wait for the result, so that it follows the first checksum.</summary>
    /// <param name="follow">Receives the differences; null if the copy must be read completely.</param>
    internal Task SubscribeAsync(Func<Differences?, Task> follow)
    {
        ImmutableInterlocked.Update(ref _copies, copies => copies.Add(follow));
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
    private async Task<bool> PauseAsync()
    {
        await _disposed.Task.WaitAsync(Pause, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return !_disposed.Task.IsCompleted;
    }

    private async Task WatchAsync(TContext db)
    {
        await db.Database.OpenConnectionAsync();
        try
        {
            var opened = time.GetTimestamp();
            await using var command = ((MySqlConnection)db.Database.GetDbConnection()).CreateCommand();
            command.CommandTimeout = TimeoutSeconds;
            ITable[] tables =
            [
                .. entities
                    .Append(typeof(ChangeCount))
                    .Select(entity => db.Model.FindEntityType(entity)!.GetTableMappings().Single().Table),
            ];
            var statement = CreateStatement(tables);
            do
            {
                command.CommandText = statement;
                await CheckAsync(command, tables[0]);
                _failures = 0;
            } while (time.GetElapsedTime(opened) + Pause < MaxConnectionAge && await PauseAsync());
        }
        finally
        {
            await db.Database.CloseConnectionAsync();
        }
    }

    private async Task CheckAsync(MySqlCommand command, ITable productTable)
    {
        var previous = _last;
        await using (var reader = await command.ExecuteReaderAsync())
        {
            await reader.ReadAsync();
            _last = new Reading(reader.GetInt64(0), reader.GetDecimal(1), reader.GetDecimal(2), reader.GetDecimal(3));
        }

        // A comparison would slow down an import, and be outdated at once. Requests add its products themselves.
        if (_products is not null && _last.Rows - previous.Rows > ImportedRows && _last.Counters != previous.Counters)
            return;

        var products = _products?.Sum == _last.Products ? _products : await RowChecksums.ReadAsync(command, productTable, (int)_last.Rows);
        if (_products is not null)
            await TellDifferencesAsync(_products, products);
        else if (!_started.TrySetResult())
            await TellCopiesAsync(differences: null);

        // After a failure, the next round finds the same differences.
        _products = products;
        _otherTables = _last.OtherTables;
    }

    private async Task TellDifferencesAsync(RowChecksums earlier, RowChecksums products)
    {
        var ids = products.FindDifferences(earlier).Take(MaxDifferences + 1).ToList();
        var inOtherTables = _last.OtherTables != _otherTables;
        if (ids.Count > MaxDifferences)
        {
            await TellCopiesAsync(differences: null);
        }
        else if (ids.Count > 0 || inOtherTables)
        {
            var isLiked = ids.ToLookup(id => products.DiffersOnlyInLikes(earlier, id));
            await TellCopiesAsync(new Differences([.. isLiked[false]], [.. isLiked[true]], inOtherTables));
        }
    }

    private async Task TellCopiesAsync(Differences? differences)
    {
        foreach (var follow in _copies)
            await follow(differences);
    }

    /// <summary>The version is the last table. With it, a change also counts if it concerns a table without a checksum.</summary>
    private static string CreateStatement(ITable[] tables)
    {
        var others = tables[1..]
            .Select(table => $"(SELECT IFNULL(SUM({RowChecksums.CreateExpression(table.Columns)}), 0) FROM `{table.Name}`)");
        return $"""
            SELECT COUNT(*), IFNULL(SUM({RowChecksums.CreateExpression(tables[0])}), 0), {string.Join(" + ", others)}, {others.Last()}
            FROM `{tables[0].Name}`
            """;
    }

    /// <param name="Counters">The part of <paramref name="OtherTables"/> that the counted changes make.</param>
    private readonly record struct Reading(long Rows, decimal Products, decimal OtherTables, decimal Counters);

    private static partial class Log
    {
        [LoggerMessage(Message = "The copies in memory could not be compared with the database, so changes with SQL don't appear.")]
        internal static partial void Failed(ILogger logger, LogLevel level, Exception failure);
    }
}
