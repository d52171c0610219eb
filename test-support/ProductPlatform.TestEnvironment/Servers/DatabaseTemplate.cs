using System.Globalization;
using System.Text.RegularExpressions;
using Microsoft.EntityFrameworkCore;
using MySqlConnector;

namespace ProductPlatform.TestEnvironment.Servers;

/// <summary>Gives databases the tables and rows of a migrated one. This is faster than the migrations.</summary>
internal sealed partial class DatabaseTemplate
{
    private readonly string _name;
    private readonly string _collation;
    private readonly List<Table> _tables;

    private DatabaseTemplate(string name, string collation, List<Table> tables)
    {
        _name = name;
        _collation = collation;
        _tables = tables;
    }

    /// <param name="database">The connection string of an empty database.</param>
    internal static async Task<DatabaseTemplate> CreateAsync(string database, Func<string, DbContext> open)
    {
        await using (var db = open(database))
            await db.Database.MigrateAsync();
        await using var connection = await OpenAsync(database);
        List<Table> tables = [];
        foreach (var (name, definition) in await ReadDefinitionsAsync(connection))
            tables.Add(new(name, definition, HasRows: await ReadAsync(connection, $"SELECT 1 FROM `{name}` LIMIT 1") is not []));
        return new(connection.Database, await ReadCollationAsync(connection), tables);
    }

    internal async Task CopyToAsync(string database)
    {
        await using var connection = await OpenAsync(database);
        await ExecuteAsync(
            connection,
            [$"ALTER DATABASE COLLATE {_collation}", .. _tables.Select(table => table.Definition), .. CopyRows(_tables)]
        );
    }

    /// <summary>Lets the IDs of a new copy begin as if it had been used.</summary>
    internal async Task SkipFirstIdsAsync(string database)
    {
        await using var connection = await OpenAsync(database);
        var numbered = _tables.Where(table => table.Definition.Contains("AUTO_INCREMENT", StringComparison.Ordinal));
        await ExecuteAsync(connection, numbered.Select(table => $"ALTER TABLE `{table.Name}` AUTO_INCREMENT = 500"));
    }

    /// <summary>Makes a copy that is no longer in use equal to a new one. Returns false if its schema has changed.</summary>
    internal Task<bool> TryResetAsync(string database) => TryChangeAsync(database, async connection =>
        {
            // A connection that a test has cut off can still hold locks.
            await EndOtherConnectionsAsync(connection);
            if (await ReadUnchangedDefinitionsAsync(connection) is not { } definitions)
                return null;

            // TRUNCATE also restarts the IDs, but takes as long as a new table.
            var emptying = _tables.Select(table =>
                definitions[table.Name] == table.Definition ? $"DELETE FROM `{table.Name}`" : $"TRUNCATE `{table.Name}`"
            );
            return [.. emptying, .. CopyRows(_tables)];
        });

    /// <summary>
    /// Gives a copy its first rows again while a service uses it. IDs continue, because the service can remember those that it has seen.
    /// Returns false if the schema has changed.
    /// </summary>
    internal Task<bool> TryClearAsync(string database, params string[] keptTables) => TryChangeAsync(database, async connection =>
        {
            var tables = _tables.ExceptBy(keptTables, table => table.Name).ToList();
            return await ReadUnchangedDefinitionsAsync(connection) is null
                ? null
                : [.. tables.Select(table => $"DELETE FROM `{table.Name}`"), .. CopyRows(tables)];
        });

    private static async Task<bool> TryChangeAsync(string database, Func<MySqlConnection, Task<List<string>?>> planAsync)
    {
        try
        {
            await using var connection = await OpenAsync(database);
            if (await planAsync(connection) is not { } statements)
                return false;
            await ExecuteAsync(connection, statements);
            return true;
        }
        catch (MySqlException)
        {
            // For example, a test has dropped the database.
            return false;
        }
    }

    private IEnumerable<string> CopyRows(IEnumerable<Table> tables) =>
        tables.Where(table => table.HasRows).Select(table => $"INSERT INTO `{table.Name}` SELECT * FROM `{_name}`.`{table.Name}`");

    /// <summary>Returns the definitions of the tables; null if the schema differs from the template in more than the next IDs.</summary>
    private async Task<Dictionary<string, string>?> ReadUnchangedDefinitionsAsync(MySqlConnection connection)
    {
        var definitions = await ReadDefinitionsAsync(connection);
        var isUnchanged =
            definitions.Count == _tables.Count
            && _tables.All(table => WithoutNextId(definitions.GetValueOrDefault(table.Name, "")) == WithoutNextId(table.Definition))
            && await ReadCollationAsync(connection) == _collation
            && await ReadAsync(connection, "SHOW TRIGGERS") is [];
        return isUnchanged ? definitions : null;
    }

    private static async Task<Dictionary<string, string>> ReadDefinitionsAsync(MySqlConnection connection)
    {
        var names = await ReadAsync(connection, "SHOW TABLES");
        var definitions = await ReadAsync(
            connection,
            string.Concat(names.Select(name => $"SHOW CREATE TABLE `{name}`;")) + "DO 0",
            column: 1
        );
        return names.Zip(definitions).ToDictionary();
    }

    private static async Task<string> ReadCollationAsync(MySqlConnection connection) =>
        (await ReadAsync(connection, "SELECT DEFAULT_COLLATION_NAME FROM information_schema.SCHEMATA WHERE SCHEMA_NAME = DATABASE()"))[0];

    private static async Task EndOtherConnectionsAsync(MySqlConnection connection)
    {
        const string Others = "SELECT ID FROM information_schema.PROCESSLIST WHERE DB = DATABASE() AND ID <> CONNECTION_ID()";
        foreach (var id in await ReadAsync(connection, Others))
        {
            try
            {
                await ReadAsync(connection, $"KILL {id}");
            }
            catch (MySqlException exception) when (exception.ErrorCode == MySqlErrorCode.NoSuchThread)
            {
                // The connection has ended in the meantime.
            }
        }
    }

    private static async Task<MySqlConnection> OpenAsync(string database)
    {
        var connection = new MySqlConnection($"{database};Pooling=False");
        await connection.OpenAsync();
        return connection;
    }

    private static async Task ExecuteAsync(MySqlConnection connection, IEnumerable<string> statements)
    {
        await using var command = new MySqlCommand(string.Join(";\n", statements.Prepend("SET foreign_key_checks = 0")), connection);
        await command.ExecuteNonQueryAsync();
    }

    /// <summary>Returns one column of the results of all statements.</summary>
    private static async Task<List<string>> ReadAsync(MySqlConnection connection, string sql, int column = 0)
    {
        await using var command = new MySqlCommand(sql, connection);
        await using var reader = await command.ExecuteReaderAsync();
        List<string> values = [];
        do
        {
            while (await reader.ReadAsync())
                values.Add(Convert.ToString(reader.GetValue(column), CultureInfo.InvariantCulture)!);
        } while (await reader.NextResultAsync());
        return values;
    }

    private static string WithoutNextId(string definition) => NextId().Replace(definition, "");

    [GeneratedRegex(@" AUTO_INCREMENT=\d+")]
    private static partial Regex NextId();

    private sealed record Table(string Name, string Definition, bool HasRows);
}
