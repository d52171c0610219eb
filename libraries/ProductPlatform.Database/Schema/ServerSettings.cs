using System.ComponentModel.DataAnnotations.Schema;

namespace ProductPlatform.Database.Schema;

internal static class ServerSettings
{
    /// <summary>Describes the first unsupported setting and how to change it; null when there is none.</summary>
    internal static async Task<string?> FindProblemAsync(DbContext db, CancellationToken cancellationToken)
    {
        // Future versions of MySQL won't have binlog_format, and SELECT @@binlog_format would fail there.
        var settings = await db
            .Database.SqlQuery<Setting>($"SHOW VARIABLES WHERE Variable_name IN ('log_bin', 'binlog_format', 'sql_mode')")
            .ToListAsync(cancellationToken);

        // With this format, the server rejects changes in READ COMMITTED transactions (error 1665).
        if (Has("log_bin", "ON") && Has("binlog_format", "STATEMENT"))
        {
            return "The database server uses the binary log format STATEMENT, which this program doesn't support. "
                + "Set binlog_format=ROW in the configuration of the server and restart it.";
        }

        // The driver escapes backslashes, and the server would store each of them twice.
        return Has("sql_mode", "NO_BACKSLASH_ESCAPES")
            ? "The database server uses the SQL mode NO_BACKSLASH_ESCAPES, in which text would be stored incorrectly. "
                + "Remove it from sql_mode in the configuration of the server and restart it."
            : null;

        bool Has(string name, string value) =>
            settings.Exists(setting => setting.Name == name && setting.Value.Split(',').Contains(value, StringComparer.OrdinalIgnoreCase));
    }

    private sealed record Setting([property: Column("Variable_name")] string Name, string Value);
}
