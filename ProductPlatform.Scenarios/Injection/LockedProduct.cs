using System.Diagnostics;
using MySqlConnector;
using ProductPlatform.Scenarios.Traffic;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Scenarios.Injection;

/// <summary>
/// Locks all rows of a product, including its likes, in another database session, while clients like and change the product.
/// </summary>
internal sealed class LockedProduct(Scenario scenario, RequestLoad load, ChaosOptions options, FaultLog log)
{
    /// <summary>Requests that wait for the lock may delay others once, but not until the lock is released.</summary>
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(7);

    // Start with the last products of the catalogue, which nothing else changes.
    private int _next = TestCatalogue.Size;

    /// <returns>False if the run ended before the lock was released.</returns>
    internal async Task<bool> HoldLockAsync(CancellationToken stopping)
    {
        var product = _next--;
        await using var connection = new MySqlConnection(scenario.MainDatabase);
        await connection.OpenAsync(CancellationToken.None);
        await using var transaction = await connection.BeginTransactionAsync(
            System.Data.IsolationLevel.ReadCommitted,
            CancellationToken.None
        );
        await LockAsync(connection, transaction, product);

        using var held = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        held.CancelAfter(options.LockFor);
        var clients = load.RunAtLockedProductAsync(product, held.Token);
        var pauses = await Task.WhenAll(
            MeasureLongestPauseAsync(() => load.AcceptedLikes.Values.Sum(), held.Token),
            MeasureLongestPauseAsync(() => load.AcceptedChanges, held.Token)
        );
        await transaction.RollbackAsync(CancellationToken.None);
        await clients;
        if (stopping.IsCancellationRequested)
            return false;

        var limit = options.ChecksGoals ? MaxPause : TimeSpan.MaxValue;
        log.Measure("longest pause between likes while a product was locked", pauses[0], limit);
        log.Measure("longest pause between changes while a product was locked", pauses[1], limit);
        return true;
    }

    private async Task LockAsync(MySqlConnection connection, MySqlTransaction transaction, int product)
    {
        var admin = new MySqlConnectionStringBuilder(scenario.AdminDatabase).Database;
        await using var command = new MySqlCommand(
            $"""
            SELECT id FROM `{admin}`.product WHERE id = @product FOR UPDATE;
            SELECT id FROM product WHERE id = @product FOR UPDATE;
            INSERT INTO product_user (user_id, product_id) SELECT id, @product FROM `{admin}`.users;
            """,
            connection,
            transaction
        );
        command.Parameters.AddWithValue("@product", product);
        await command.ExecuteNonQueryAsync(CancellationToken.None);
    }

    private static async Task<TimeSpan> MeasureLongestPauseAsync(Func<int> count, CancellationToken stopping)
    {
        var (longest, last, since) = (TimeSpan.Zero, count(), Stopwatch.GetTimestamp());
        while (!stopping.IsCancellationRequested)
        {
            await Task.Delay(50, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var pause = Stopwatch.GetElapsedTime(since);
            longest = pause > longest ? pause : longest;
            if (count() is var now && now != last)
                (last, since) = (now, Stopwatch.GetTimestamp());
        }

        return longest;
    }
}
