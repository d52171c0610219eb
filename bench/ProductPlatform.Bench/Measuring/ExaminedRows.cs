using System.Globalization;
using MySqlConnector;

namespace ProductPlatform.Bench.Measuring;

/// <summary>Counts the rows that the database server examines for all of its clients, including those that it doesn't send.</summary>
internal static class ExaminedRows
{
    internal static async Task<long> CountAsync(MySqlConnection database, Func<Task> work)
    {
        // Reading the counters examines rows too.
        var first = await ReadAsync(database);
        var before = await ReadAsync(database);
        await work();
        return await ReadAsync(database) - before - (before - first);
    }

    /// <summary>MariaDB counts the rows that an index condition rejects separately, as attempts without a match.</summary>
    private static async Task<long> ReadAsync(MySqlConnection database)
    {
        await using var command = new MySqlCommand("SHOW GLOBAL STATUS LIKE 'Handler%'", database);
        await using var reader = await command.ExecuteReaderAsync();
        Dictionary<string, long> counters = [];
        while (await reader.ReadAsync())
            counters[reader.GetString(0)] = long.Parse(reader.GetString(1), CultureInfo.InvariantCulture);

        var rejected = counters.GetValueOrDefault("Handler_icp_attempts") - counters.GetValueOrDefault("Handler_icp_match");
        return rejected
            + counters.Where(counter => counter.Key.StartsWith("Handler_read_", StringComparison.Ordinal)).Sum(counter => counter.Value);
    }
}
