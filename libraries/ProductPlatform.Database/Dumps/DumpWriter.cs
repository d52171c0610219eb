using System.Text;
using ProductPlatform.Database.Schema;

namespace ProductPlatform.Database.Dumps;

/// <summary>
/// Writes a snapshot of all tables as SQL that the clients of MySQL and MariaDB can also load. It needs no client program, which machines
/// with servers in containers don't have. The services can continue to write, but <c>migrate</c> must not run.
/// </summary>
public sealed class DumpWriter(DbConnection connection, TextWriter output)
{
    /// <summary>The last line of a complete dump, as in the dumps of mysqldump.</summary>
    internal const string End = "-- Dump completed";

    /// <summary>The characters after which a new statement begins. It is far below the servers' default of max_allowed_packet.</summary>
    private const int StatementLength = 500_000;

    /// <summary>The tables whose rows are left out.</summary>
    public IReadOnlyCollection<string> WithoutRows { get; init; } = [];

    /// <returns>The names of the views, triggers, routines and events that are omitted, because the account may not read them.</returns>
    public async Task<List<string>> WriteAsync(CancellationToken cancellationToken)
    {
        await connection.ExecuteAsync(
            """
            SET SESSION time_zone = '+00:00', sql_mode = '', sql_quote_show_create = 1, net_write_timeout = 600;
            SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ;
            START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY
            """,
            cancellationToken
        );
        await output.WriteAsync(
            "SET NAMES utf8mb4;\nSET time_zone = '+00:00', sql_mode = 'NO_AUTO_VALUE_ON_ZERO', foreign_key_checks = 0;\n",
            cancellationToken
        );
        foreach (var table in await DatabaseTables.ListAsync(connection, cancellationToken))
        {
            var definition = await connection.ReadTextsAsync($"SHOW CREATE TABLE {DatabaseCollation.Quote(table)}", cancellationToken);
            await output.WriteAsync($"\n{definition[0]};\n", cancellationToken);
            if (!WithoutRows.Contains(table))
                await WriteRowsAsync(table, await ReadColumnsAsync(table, cancellationToken), cancellationToken);
        }

        await connection.ExecuteAsync("COMMIT", cancellationToken);
        var omitted = await OwnObjects.WriteAsync(connection, output, cancellationToken);
        await output.WriteAsync($"\n{End}\n", cancellationToken);
        return omitted;
    }

    private async Task<List<Column>> ReadColumnsAsync(string table, CancellationToken cancellationToken)
    {
        await using var command = connection.CreateCommand(
            """
            SELECT COLUMN_NAME, DATA_TYPE LIKE '%blob' OR DATA_TYPE LIKE '%binary' OR DATA_TYPE = 'bit' FROM information_schema.COLUMNS
            WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = @table AND COALESCE(GENERATION_EXPRESSION, '') = ''
            ORDER BY ORDINAL_POSITION
            """
        );
        command.Parameters.Add(new MySqlParameter("table", table));
        await using var reader = await command.ExecuteReaderAsync(cancellationToken);
        List<Column> columns = [];
        while (await reader.ReadAsync(cancellationToken))
            columns.Add(new Column(DatabaseCollation.Quote(reader.GetString(0)), reader.GetBoolean(1)));
        return columns;
    }

    private async Task WriteRowsAsync(string table, List<Column> columns, CancellationToken cancellationToken)
    {
        var name = DatabaseCollation.Quote(table);
        var insert = $"INSERT INTO {name} ({string.Join(',', columns.Select(column => column.Name))}) VALUES\n";
        await using var command = connection.CreateCommand(
            $"SELECT {string.Join(',', columns.Select(column => column.AsBytes))} FROM {name}"
        );
        await using var reader = await command.ExecuteReaderAsync(cancellationToken);
        var statement = new StringBuilder();
        while (await reader.ReadAsync(cancellationToken))
        {
            statement.Append(statement.Length == 0 ? insert : ",\n").Append('(');
            statement.AppendJoin(',', columns.Select((column, index) => column.Format(reader.GetValue(index)))).Append(')');
            if (statement.Length >= StatementLength)
                await EndStatementAsync();
        }

        if (statement.Length > 0)
            await EndStatementAsync();

        async Task EndStatementAsync()
        {
            await output.WriteAsync(statement.Append(";\n"), cancellationToken);
            statement.Clear();
        }
    }

    private sealed record Column(string Name, bool IsBinary)
    {
        /// <summary>Selects the server's own text of a value. The driver would change some values, such as 2 in a tinyint(1).</summary>
        public string AsBytes => IsBinary ? $"CAST({Name} AS BINARY)" : $"CAST(CONVERT({Name} USING utf8mb4) AS BINARY)";

        public string Format(object value) =>
            value switch
            {
                DBNull => "NULL",
                byte[] bytes when IsBinary => $"X'{Convert.ToHexString(bytes)}'",
                _ => $"'{Escape(Encoding.UTF8.GetString((byte[])value))}'",
            };

        /// <summary>Also escapes line breaks, because <see cref="DumpLoader"/> finds the end of a statement at the end of a line.</summary>
        private static string Escape(string text) =>
            text.Replace(@"\", @"\\", StringComparison.Ordinal)
                .Replace("'", @"\'", StringComparison.Ordinal)
                .Replace("\n", @"\n", StringComparison.Ordinal)
                .Replace("\r", @"\r", StringComparison.Ordinal)
                .Replace("\0", @"\0", StringComparison.Ordinal)
                .Replace("\u001a", @"\Z", StringComparison.Ordinal);
    }
}
